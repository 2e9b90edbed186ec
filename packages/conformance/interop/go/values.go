package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"
	"google.golang.org/protobuf/types/known/timestamppb"
)

const timestampDefinition = `{"type":"record","name":"Timestamp","fields":[
	{"name":"seconds","type":"long","default":0},{"name":"nanos","type":"int","default":0}]}`

// A Protobuf timestamp, in the JSON format of Values.java.
type value struct {
	Seconds int64 `json:"seconds,string"`
	Nanos   int32 `json:"nanos"`
}

func schemaNamed(name string) (pulsar.Schema, error) {
	switch name {
	case "PROTOBUF":
		return pulsar.NewProtoSchemaWithValidation(timestampDefinition, nil)
	case "PROTOBUF_NATIVE":
		return pulsar.NewProtoNativeSchemaWithMessage(&timestamppb.Timestamp{}, nil), nil
	}
	return nil, fmt.Errorf("unknown schema %q", name)
}

func (p *peer) receiveValues(r *request) (*answer, error) {
	schema, err := schemaNamed(r.Schema)
	if err != nil {
		return nil, err
	}
	consumer, err := p.client.Subscribe(pulsar.ConsumerOptions{
		Topic:                       r.Topic,
		SubscriptionName:            r.Subscription,
		SubscriptionInitialPosition: pulsar.SubscriptionPositionEarliest,
		Schema:                      schema,
	})
	if err != nil {
		return nil, err
	}
	defer consumer.Close()
	var values []value
	for len(values) < r.Count {
		wait, cancel := context.WithTimeout(context.Background(), time.Duration(r.TimeoutMs)*time.Millisecond)
		received, err := consumer.Receive(wait)
		cancel()
		if errors.Is(err, context.DeadlineExceeded) {
			break
		}
		if err != nil {
			return nil, err
		}
		var timestamp timestamppb.Timestamp
		if err := received.GetSchemaValue(&timestamp); err != nil {
			return nil, err
		}
		values = append(values, value{Seconds: timestamp.Seconds, Nanos: timestamp.Nanos})
	}
	return &answer{Values: values}, nil
}
