package scenarios;

import static scenarios.Scenario.check;
import static scenarios.Scenario.checkEquals;
import static scenarios.Scenario.checkNothing;
import static scenarios.Scenario.next;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.BatcherBuilder;
import org.apache.pulsar.client.api.CompressionType;
import org.apache.pulsar.client.api.Consumer;
import org.apache.pulsar.client.api.CryptoKeyReader;
import org.apache.pulsar.client.api.DeadLetterPolicy;
import org.apache.pulsar.client.api.EncryptionKeyInfo;
import org.apache.pulsar.client.api.Message;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.ProducerAccessMode;
import org.apache.pulsar.client.api.ProducerBuilder;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.PulsarClientException;
import org.apache.pulsar.client.api.SubscriptionType;
import org.apache.pulsar.client.admin.PulsarAdmin;

/** Producers, batches, compression, chunks, encryption, dead letters, deduplication. */
final class Delivery {
    private Delivery() {
    }

    static void addTo(Map<String, Scenario> scenarios) {
        for (CompressionType type : CompressionType.values()) {
            scenarios.put("compression-" + type, (client, admin, topic) -> compression(client, topic, type));
        }
        scenarios.put("chunking", Delivery::chunking);
        scenarios.put("encryption", Delivery::encryption);
        scenarios.put("key-based-batches", Delivery::keyBasedBatches);
        scenarios.put("dead-letter", Delivery::deadLetter);
        scenarios.put("retry-letter", Delivery::retryLetter);
        scenarios.put("deduplication", Delivery::deduplication);
        scenarios.put("access-modes", Delivery::accessModes);
        scenarios.put("delayed-delivery", Delivery::delayedDelivery);
        scenarios.put("terminated-topic", Delivery::terminatedTopic);
        scenarios.put("unload-under-traffic", Delivery::unloadUnderTraffic);
    }

    private static void compression(PulsarClient client, String topic, CompressionType type) throws Exception {
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s").subscribe();
                Producer<byte[]> batched = client.newProducer().topic(topic).compressionType(type).create();
                Producer<byte[]> plain =
                        client.newProducer().topic(topic).compressionType(type).enableBatching(false).create()) {
            byte[] payload = "compress me ".repeat(500).getBytes();
            List<CompletableFuture<MessageId>> sends = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                sends.add(batched.newMessage().key("k" + i).value(payload).sendAsync());
            }
            for (CompletableFuture<MessageId> send : sends) {
                send.get(10, TimeUnit.SECONDS);
            }
            plain.send(payload);
            for (int i = 0; i < 21; i++) {
                Message<byte[]> message = next(consumer);
                check(Arrays.equals(payload, message.getData()), "payload " + i);
                consumer.acknowledge(message);
            }
        }
    }

    private static void chunking(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        byte[] large = new byte[6 * 1024 * 1024 + 17];
        Arrays.fill(large, (byte) 7);
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s").subscribe();
                Producer<byte[]> producer =
                        client.newProducer().topic(topic).enableBatching(false).enableChunking(true).create()) {
            MessageId id = producer.newMessage().property("p", "v").value(large).send();
            producer.send("small".getBytes());
            Message<byte[]> message = next(consumer);
            check(Arrays.equals(large, message.getData()), "the large payload");
            checkEquals("v", message.getProperty("p"), "property");
            checkEquals(0, id.compareTo(message.getMessageId()), "the sent and received ids are equal");
            checkEquals("small", new String(next(consumer).getData()), "the next message");
            consumer.seek(id);
            next(consumer);
        }
    }

    private static void encryption(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        CryptoKeyReader reader = new CryptoKeyReader() {
            @Override
            public EncryptionKeyInfo getPublicKey(String keyName, Map<String, String> metadata) {
                return new EncryptionKeyInfo(pem("PUBLIC KEY", keys.getPublic().getEncoded()), metadata);
            }

            @Override
            public EncryptionKeyInfo getPrivateKey(String keyName, Map<String, String> metadata) {
                return new EncryptionKeyInfo(pem("PRIVATE KEY", keys.getPrivate().getEncoded()), metadata);
            }
        };
        try (Consumer<byte[]> consumer =
                        client.newConsumer().topic(topic).subscriptionName("s").cryptoKeyReader(reader).subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic).cryptoKeyReader(reader)
                        .addEncryptionKey("key").compressionType(CompressionType.LZ4).create()) {
            producer.send("secret".getBytes());
            Message<byte[]> message = next(consumer);
            checkEquals("secret", new String(message.getData()), "decrypted");
            check(message.getEncryptionCtx().isPresent(), "an encryption context");
        }
    }

    private static byte[] pem(String kind, byte[] der) {
        String text = Base64.getMimeEncoder(64, "\n".getBytes()).encodeToString(der);
        return ("-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n").getBytes();
    }

    private static void keyBasedBatches(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                        .subscriptionType(SubscriptionType.Key_Shared).subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic)
                        .batcherBuilder(BatcherBuilder.KEY_BASED).create()) {
            for (int i = 0; i < 60; i++) {
                producer.newMessage().key("k" + i % 3).value(("" + i).getBytes()).sendAsync();
            }
            producer.flush();
            int[] last = {-1, -1, -1};
            for (int i = 0; i < 60; i++) {
                Message<byte[]> message = next(consumer);
                int key = message.getKey().charAt(1) - '0';
                int value = Integer.parseInt(new String(message.getData()));
                check(value > last[key], "order of key " + key);
                last[key] = value;
                consumer.acknowledge(message);
            }
        }
    }

    private static void deadLetter(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Consumer<byte[]> dead = client.newConsumer().topic(topic + "-s-DLQ").subscriptionName("dead").subscribe();
                Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                        .subscriptionType(SubscriptionType.Shared).negativeAckRedeliveryDelay(100, TimeUnit.MILLISECONDS)
                        .deadLetterPolicy(DeadLetterPolicy.builder().maxRedeliverCount(2)
                                .initialSubscriptionName("first").build()).subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic).create()) {
            producer.newMessage().key("k").value("poison".getBytes()).send();
            for (int i = 0; i < 3; i++) {
                Message<byte[]> message = next(consumer);
                checkEquals(i, message.getRedeliveryCount(), "redelivery count");
                consumer.negativeAcknowledge(message);
            }
            Message<byte[]> message = next(dead);
            checkEquals("poison", new String(message.getData()), "dead letter");
            checkEquals(topic, message.getProperty("REAL_TOPIC"), "REAL_TOPIC");
            check(admin.topics().getSubscriptions(topic + "-s-DLQ").contains("first"), "initial subscription");
        }
    }

    private static void retryLetter(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                        .subscriptionType(SubscriptionType.Shared).enableRetry(true)
                        .deadLetterPolicy(DeadLetterPolicy.builder().maxRedeliverCount(3).build()).subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic).create()) {
            producer.send("later".getBytes());
            Message<byte[]> first = next(consumer);
            consumer.reconsumeLater(first, 1, TimeUnit.SECONDS);
            Message<byte[]> again = next(consumer);
            checkEquals("later", new String(again.getData()), "payload");
            checkEquals("1", again.getProperty("RECONSUMETIMES"), "RECONSUMETIMES");
            consumer.acknowledge(again);
        }
    }

    private static void deduplication(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        admin.topics().createNonPartitionedTopic(topic);
        admin.topicPolicies().setDeduplicationStatus(topic, true);
        ProducerBuilder<byte[]> builder = client.newProducer().topic(topic).producerName("dedup-" + topic.hashCode())
                .sendTimeout(0, TimeUnit.SECONDS);
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s").subscribe()) {
            long deadline = System.currentTimeMillis() + 10_000;
            while (!Boolean.TRUE.equals(admin.topicPolicies().getDeduplicationStatus(topic))) {
                check(System.currentTimeMillis() < deadline, "the policy took effect");
                Thread.sleep(50);
            }
            while (!"Enabled".equals(admin.topics().getStats(topic).getDeduplicationStatus())) {
                check(System.currentTimeMillis() < deadline, "deduplication is enabled");
                Thread.sleep(50);
            }
            try (Producer<byte[]> producer = builder.create()) {
                producer.newMessage().sequenceId(5).value("five".getBytes()).send();
                producer.newMessage().sequenceId(5).value("five again".getBytes()).send();
                producer.newMessage().sequenceId(9).value("nine".getBytes()).send();
            }
            try (Producer<byte[]> producer = builder.create()) {
                checkEquals(9L, producer.getLastSequenceId(), "last sequence id");
                producer.newMessage().sequenceId(8).value("eight".getBytes()).send();
                producer.newMessage().sequenceId(10).value("ten".getBytes()).send();
            }
            checkEquals("five", new String(next(consumer).getData()), "first");
            checkEquals("nine", new String(next(consumer).getData()), "second");
            checkEquals("ten", new String(next(consumer).getData()), "third");
            checkNothing(consumer);
        }
    }

    private static void accessModes(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        Producer<byte[]> exclusive =
                client.newProducer().topic(topic).accessMode(ProducerAccessMode.Exclusive).create();
        try {
            client.newProducer().topic(topic).accessMode(ProducerAccessMode.Exclusive).create();
            throw new AssertionError("a second exclusive producer was accepted");
        } catch (PulsarClientException.ProducerFencedException expected) {
            check(true, "fenced");
        }
        CompletableFuture<Producer<byte[]>> waiting =
                client.newProducer().topic(topic).accessMode(ProducerAccessMode.WaitForExclusive).createAsync();
        Thread.sleep(200);
        check(!waiting.isDone(), "the second producer waits");
        exclusive.close();
        Producer<byte[]> second = waiting.get(10, TimeUnit.SECONDS);
        second.send("mine".getBytes());
        Producer<byte[]> fencing =
                client.newProducer().topic(topic).accessMode(ProducerAccessMode.ExclusiveWithFencing).create();
        fencing.send("taken".getBytes());
        second.closeAsync();
        fencing.close();
    }

    private static void delayedDelivery(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Consumer<byte[]> shared = client.newConsumer().topic(topic).subscriptionName("shared")
                        .subscriptionType(SubscriptionType.Shared).subscribe();
                Consumer<byte[]> exclusive = client.newConsumer().topic(topic).subscriptionName("exclusive").subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic).create()) {
            long sentAt = System.currentTimeMillis();
            // Apache Pulsar can deliver up to one tick (1000 ms) early.
            producer.newMessage().value("late".getBytes()).deliverAfter(2500, TimeUnit.MILLISECONDS).send();
            producer.newMessage().value("soon".getBytes()).send();
            checkEquals("late", new String(next(exclusive).getData()), "an exclusive subscription does not wait");
            checkEquals("soon", new String(next(shared).getData()), "the delayed message does not block later ones");
            checkEquals("late", new String(next(shared).getData()), "the delayed message arrives");
            check(System.currentTimeMillis() - sentAt >= 1400, "after its delay");
        }
    }

    private static void terminatedTopic(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                .messageListener(new EndListener(end)).subscribe()) {
            Producer<byte[]> producer = client.newProducer().topic(topic).create();
            MessageId last = producer.send("last".getBytes());
            MessageId terminatedAt = admin.topics().terminateTopicAsync(topic).get(10, TimeUnit.SECONDS);
            checkEquals(0, last.compareTo(terminatedAt), "termination position");
            end.get(10, TimeUnit.SECONDS);
            try {
                producer.send("too late".getBytes());
                throw new AssertionError("a terminated topic accepted a message");
            } catch (PulsarClientException expected) {
                check(true, "refused");
            }
        }
    }

    private static void unloadUnderTraffic(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s").subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic).create()) {
            List<CompletableFuture<MessageId>> sends = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                sends.add(producer.sendAsync(("" + i).getBytes()));
                if (i == 200) {
                    admin.topics().unload(topic);
                }
            }
            for (CompletableFuture<MessageId> send : sends) {
                send.get(20, TimeUnit.SECONDS);
            }
            boolean[] seen = new boolean[500];
            int missing = 500;
            while (missing > 0) {
                Message<byte[]> message = next(consumer);
                int index = Integer.parseInt(new String(message.getData()));
                missing -= seen[index] ? 0 : 1;
                seen[index] = true;
                consumer.acknowledge(message);
            }
        }
    }

    private static final class EndListener implements org.apache.pulsar.client.api.MessageListener<byte[]> {
        private final CompletableFuture<Void> end;

        EndListener(CompletableFuture<Void> end) {
            this.end = end;
        }

        @Override
        public void received(Consumer<byte[]> consumer, Message<byte[]> message) {
            consumer.acknowledgeAsync(message);
        }

        @Override
        public void reachedEndOfTopic(Consumer<byte[]> consumer) {
            end.complete(null);
        }
    }
}
