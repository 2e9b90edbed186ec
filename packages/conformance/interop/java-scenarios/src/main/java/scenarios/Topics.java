package scenarios;

import static scenarios.Scenario.check;
import static scenarios.Scenario.checkEquals;
import static scenarios.Scenario.next;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.pulsar.client.admin.PulsarAdmin;
import org.apache.pulsar.client.admin.PulsarAdminException;
import org.apache.pulsar.client.api.Consumer;
import org.apache.pulsar.client.api.Message;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.Reader;
import org.apache.pulsar.client.api.Schema;
import org.apache.pulsar.client.api.SubscriptionInitialPosition;
import org.apache.pulsar.client.api.TableView;
import org.apache.pulsar.common.policies.data.TopicStats;

/** Partitions, patterns, compaction, table views, administration. */
final class Topics {
    private Topics() {
    }

    static void addTo(Map<String, Scenario> scenarios) {
        scenarios.put("partitions", Topics::partitions);
        scenarios.put("more-partitions", Topics::morePartitions);
        scenarios.put("pattern", Topics::pattern);
        scenarios.put("compaction", Topics::compaction);
        scenarios.put("table-view", Topics::tableView);
        scenarios.put("admin-topics", Topics::adminTopics);
        scenarios.put("admin-namespaces", Topics::adminNamespaces);
        scenarios.put("admin-cursors", Topics::adminCursors);
    }

    private static void partitions(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        admin.topics().createPartitionedTopic(topic, 4);
        checkEquals(4, client.getPartitionsForTopic(topic).get(10, TimeUnit.SECONDS).size(), "partitions");
        try (Consumer<String> consumer =
                        client.newConsumer(Schema.STRING).topic(topic).subscriptionName("s").subscribe();
                Producer<String> producer = client.newProducer(Schema.STRING).topic(topic).create()) {
            for (int i = 0; i < 100; i++) {
                producer.newMessage().key("k" + i % 20).value("" + i).sendAsync();
            }
            producer.flush();
            Map<String, String> partitionOf = new HashMap<>();
            for (int i = 0; i < 100; i++) {
                Message<String> message = next(consumer);
                String before = partitionOf.put(message.getKey(), message.getTopicName());
                check(before == null || before.equals(message.getTopicName()), "one partition per key");
                consumer.acknowledge(message);
            }
            checkEquals(4, new HashSet<>(partitionOf.values()).size(), "partitions used");
            checkEquals(100L, admin.topics().getPartitionedStats(topic, true).getMsgInCounter(), "messages counted");
        }
        admin.topics().deletePartitionedTopic(topic);
    }

    private static void morePartitions(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        admin.topics().createPartitionedTopic(topic, 1);
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                        .autoUpdatePartitionsInterval(1, TimeUnit.SECONDS).subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic)
                        .autoUpdatePartitionsInterval(1, TimeUnit.SECONDS).enableBatching(false).create()) {
            admin.topics().updatePartitionedTopic(topic, 3);
            Set<String> used = new HashSet<>();
            long deadline = System.currentTimeMillis() + 20_000;
            while (used.size() < 3) {
                check(System.currentTimeMillis() < deadline, "the new partitions are used, so far " + used);
                producer.send("x".getBytes());
                Message<byte[]> message = consumer.receive(1, TimeUnit.SECONDS);
                if (message != null) {
                    used.add(message.getTopicName());
                }
            }
        }
    }

    private static void pattern(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        Pattern pattern = Pattern.compile(topic + "-.*");
        admin.topics().createNonPartitionedTopic(topic + "-a");
        // Start at Earliest, because the new topic's first message may be published before the client subscribes.
        try (Consumer<byte[]> consumer = client.newConsumer()
                .topicsPattern(pattern)
                .subscriptionName("s")
                .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest)
                .subscribe()) {
            try (Producer<byte[]> producer = client.newProducer().topic(topic + "-a").create()) {
                producer.send("a".getBytes());
            }
            checkEquals("a", new String(next(consumer).getData()), "message from the existing topic");
            try (Producer<byte[]> producer = client.newProducer().topic(topic + "-b").create()) {
                producer.send("b".getBytes());
                checkEquals("b", new String(next(consumer).getData()), "message from the new topic");
            }
        }
    }

    private static void compact(PulsarAdmin admin, String topic) throws Exception {
        admin.topics().triggerCompaction(topic);
        long deadline = System.currentTimeMillis() + 20_000;
        while (!isCompacted(admin, topic)) {
            check(System.currentTimeMillis() < deadline, "compaction finished");
            Thread.sleep(100);
        }
    }

    /** Readers get the result once the compactor's cursor has moved. */
    private static boolean isCompacted(PulsarAdmin admin, String topic) throws Exception {
        if (!admin.topics().compactionStatus(topic).status.name().equals("SUCCESS")) {
            return false;
        }
        var compactor = admin.topics().getStats(topic, true).getSubscriptions().get("__compaction");
        return compactor == null || compactor.getMsgBacklog() == 0;
    }

    private static void compaction(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Producer<String> producer = client.newProducer(Schema.STRING).topic(topic).create()) {
            for (int i = 0; i < 30; i++) {
                producer.newMessage().key("k" + i % 3).value("" + i).sendAsync();
            }
            producer.newMessage().key("k0").value(null).sendAsync();
            producer.flush();
            compact(admin, topic);
            producer.newMessage().key("k1").value("after").send();
        }
        try (Reader<String> reader = client.newReader(Schema.STRING).topic(topic).startMessageId(MessageId.earliest)
                .readCompacted(true).create()) {
            StringBuilder seen = new StringBuilder();
            while (reader.hasMessageAvailable()) {
                seen.append(reader.readNext(10, TimeUnit.SECONDS).getValue()).append(' ');
            }
            checkEquals("28 29 after ", seen.toString(), "the last value of each key, then newer messages");
        }
    }

    private static void tableView(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        try (Producer<String> producer = client.newProducer(Schema.STRING).topic(topic).create()) {
            producer.newMessage().key("a").value("1").send();
            producer.newMessage().key("a").value("2").send();
            try (TableView<String> view = client.newTableView(Schema.STRING).topic(topic).create()) {
                checkEquals("2", view.get("a"), "last value");
                producer.newMessage().key("b").value("3").send();
                long deadline = System.currentTimeMillis() + 10_000;
                while (!"3".equals(view.get("b"))) {
                    check(System.currentTimeMillis() < deadline, "the table view is updated");
                    Thread.sleep(20);
                }
            }
        }
    }

    private static void adminTopics(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        admin.topics().createNonPartitionedTopic(topic);
        try {
            admin.topics().createNonPartitionedTopic(topic);
            throw new AssertionError("a topic was created twice");
        } catch (PulsarAdminException.ConflictException expected) {
            check(admin.topics().getList("public/default").contains(topic), "the topic is listed");
        }
        checkEquals(0, admin.topics().getPartitionedTopicMetadata(topic).partitions, "no partitions");
        try (Producer<byte[]> producer = client.newProducer().topic(topic).producerName("named").create();
                Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s").subscribe()) {
            MessageId id = producer.send("x".getBytes());
            TopicStats stats = admin.topics().getStats(topic);
            checkEquals("named", stats.getPublishers().get(0).getProducerName(), "publisher");
            checkEquals(1, stats.getSubscriptions().get("s").getConsumers().size(), "consumers");
            checkEquals(1L, stats.getSubscriptions().get("s").getMsgBacklog(), "backlog");
            checkEquals(0, id.compareTo(admin.topics().getLastMessageId(topic)), "last message id");
            check(!admin.topics().getInternalStats(topic).ledgers.isEmpty(), "ledgers");
            check(admin.lookups().lookupTopic(topic).startsWith("pulsar://"), "lookup");
        }
        admin.topics().unload(topic);
        admin.topics().delete(topic, true);
        try {
            admin.topics().getStats(topic);
            throw new AssertionError("a deleted topic has stats");
        } catch (PulsarAdminException.NotFoundException expected) {
            check(!admin.topics().getList("public/default").contains(topic), "the topic is no longer listed");
        }
    }

    private static void adminNamespaces(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        String namespace = "public/admin-" + System.nanoTime();
        admin.namespaces().createNamespace(namespace);
        check(admin.namespaces().getNamespaces("public").contains(namespace), "the namespace is listed");
        admin.namespaces().setNamespaceMessageTTL(namespace, 60);
        checkEquals(60, admin.namespaces().getNamespaceMessageTTL(namespace), "time to live");
        admin.namespaces().setRetention(namespace,
                new org.apache.pulsar.common.policies.data.RetentionPolicies(10, 20));
        checkEquals(20L, admin.namespaces().getRetention(namespace).getRetentionSizeInMB(), "retention");
        admin.namespaces().deleteNamespace(namespace);
        check(!admin.namespaces().getNamespaces("public").contains(namespace), "the namespace is deleted");
        check(admin.tenants().getTenants().contains("public"), "tenants");
        check(!admin.clusters().getClusters().isEmpty(), "clusters");
        admin.brokers().healthcheck();
    }

    private static void adminCursors(PulsarClient client, PulsarAdmin admin, String topic) throws Exception {
        admin.topics().createNonPartitionedTopic(topic);
        admin.topics().createSubscription(topic, "s", MessageId.earliest);
        MessageId third = null;
        try (Producer<byte[]> producer = client.newProducer().topic(topic).enableBatching(false).create()) {
            for (int i = 0; i < 10; i++) {
                MessageId id = producer.send(("" + i).getBytes());
                third = i == 2 ? id : third;
            }
        }
        checkEquals(3, admin.topics().peekMessages(topic, "s", 3).size(), "peeked");
        admin.topics().skipMessages(topic, "s", 4);
        checkEquals(6L, admin.topics().getStats(topic).getSubscriptions().get("s").getMsgBacklog(), "after a skip");
        admin.topics().resetCursor(topic, "s", third);
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                .subscriptionInitialPosition(SubscriptionInitialPosition.Latest).subscribe()) {
            checkEquals("2", new String(next(consumer).getData()), "after a reset");
        }
        admin.topics().skipAllMessages(topic, "s");
        checkEquals(0L, admin.topics().getStats(topic).getSubscriptions().get("s").getMsgBacklog(), "after a clear");
        admin.topics().deleteSubscription(topic, "s");
        checkEquals(List.of(), admin.topics().getSubscriptions(topic), "subscriptions");
    }
}
