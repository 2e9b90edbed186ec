package main

import (
	"fmt"

	"github.com/apache/pulsar-client-go/pulsar/crypto"
)

// keys maps names to PEM-encoded public or private keys.
type keys map[string]string

func (k keys) names() []string {
	names := make([]string, 0, len(k))
	for name := range k {
		names = append(names, name)
	}
	return names
}

func (k keys) PublicKey(name string, _ map[string]string) (*crypto.EncryptionKeyInfo, error) {
	return k.read(name)
}

func (k keys) PrivateKey(name string, _ map[string]string) (*crypto.EncryptionKeyInfo, error) {
	return k.read(name)
}

func (k keys) read(name string) (*crypto.EncryptionKeyInfo, error) {
	key, ok := k[name]
	if !ok {
		return nil, fmt.Errorf("no key %q", name)
	}
	return crypto.NewEncryptionKeyInfo(name, []byte(key), map[string]string{"read-by": "go"}), nil
}
