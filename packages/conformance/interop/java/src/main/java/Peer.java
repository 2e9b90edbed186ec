import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.CompressionType;
import org.apache.pulsar.client.api.Consumer;
import org.apache.pulsar.client.api.ConsumerBuilder;
import org.apache.pulsar.client.api.CryptoKeyReader;
import org.apache.pulsar.client.api.DeadLetterPolicy;
import org.apache.pulsar.client.api.EncryptionKeyInfo;
import org.apache.pulsar.client.api.Message;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.ProducerBuilder;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.Schema;
import org.apache.pulsar.client.api.SubscriptionInitialPosition;
import org.apache.pulsar.client.api.SubscriptionType;
import org.apache.pulsar.client.api.TableView;
import org.apache.pulsar.client.api.TypedMessageBuilder;
import org.apache.pulsar.client.api.transaction.Transaction;

/** Exposes the Java client through the line protocol in interop/README.md. */
public final class Peer {
    private final Gson gson = new GsonBuilder().serializeNulls().create();
    private final Map<String, Consumer<byte[]>> consumers = new HashMap<>();
    private final Map<String, Transaction> transactions = new HashMap<>();
    private PulsarClient client;

    public static void main(String[] args) throws Exception {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        new Peer().serve(in, out);
        System.exit(0);
    }

    private void serve(BufferedReader in, PrintStream out) throws Exception {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            JsonObject request = gson.fromJson(line, JsonObject.class);
            JsonObject answer;
            try {
                answer = answer(request);
            } catch (Exception e) {
                answer = new JsonObject();
                answer.addProperty("error", e.toString());
            }
            answer.add("id", request.get("id"));
            out.println(gson.toJson(answer));
        }
        if (client != null) {
            client.close();
        }
    }

    private JsonObject answer(JsonObject request) throws Exception {
        switch (request.get("op").getAsString()) {
            case "connect":
                client = PulsarClient.builder()
                        .serviceUrl(request.get("serviceUrl").getAsString())
                        .enableTransaction(request.has("transactions"))
                        .build();
                return new JsonObject();
            case "begin":
                transactions.put(request.get("transaction").getAsString(), client.newTransaction()
                        .withTransactionTimeout(1, TimeUnit.MINUTES)
                        .build()
                        .get(30, TimeUnit.SECONDS));
                return new JsonObject();
            case "end":
                return end(request);
            case "produce":
                return produce(request);
            case "subscribe":
                return subscribe(request);
            case "receive":
                return receive(request);
            case "reconsumeLater":
                return reconsumeLater(request);
            case "readTable":
                return readTable(request);
            case "produceValues":
                return produceValues(request, Values.of(request.get("schema").getAsString()));
            case "receiveValues":
                return receiveValues(request, Values.of(request.get("schema").getAsString()));
            case "close":
                consumers.remove(request.get("consumer").getAsString()).close();
                return new JsonObject();
            default:
                throw new IllegalArgumentException("unknown op " + request.get("op"));
        }
    }

    /** Returns the request's transaction, or null. */
    private Transaction transactionOf(JsonObject request) {
        return request.has("transaction") ? transactions.get(request.get("transaction").getAsString()) : null;
    }

    private JsonObject end(JsonObject request) throws Exception {
        Transaction transaction = transactionOf(request);
        boolean isCommit = request.get("action").getAsString().equals("commit");
        (isCommit ? transaction.commit() : transaction.abort()).get(30, TimeUnit.SECONDS);
        return new JsonObject();
    }

    private JsonObject produce(JsonObject request) throws Exception {
        JsonArray ids = new JsonArray();
        Transaction transaction = transactionOf(request);
        ProducerBuilder<byte[]> builder = client.newProducer();
        if (request.has("publicKeys")) {
            JsonObject keys = request.getAsJsonObject("publicKeys");
            builder.cryptoKeyReader(new Keys(keys));
            keys.keySet().forEach(builder::addEncryptionKey);
        }
        if (request.has("chunking")) {
            builder.enableChunking(request.get("chunking").getAsBoolean());
        }
        try (Producer<byte[]> producer = builder
                .topic(request.get("topic").getAsString())
                .enableBatching(request.get("batching").getAsBoolean())
                .batchingMaxBytes(8 * 1024 * 1024)
                .batchingMaxPublishDelay(10, TimeUnit.SECONDS)
                .compressionType(CompressionType.valueOf(request.get("compression").getAsString()))
                // The client requires transactional producers to disable the send timeout.
                .sendTimeout(transaction == null ? 30 : 0, TimeUnit.SECONDS)
                .create()) {
            List<CompletableFuture<MessageId>> sent = new ArrayList<>();
            for (JsonElement element : request.getAsJsonArray("messages")) {
                sent.add(toMessage(producer, transaction, element.getAsJsonObject()).sendAsync());
            }
            producer.flush();
            for (CompletableFuture<MessageId> id : sent) {
                ids.add(Base64.getEncoder().encodeToString(id.get(30, TimeUnit.SECONDS).toByteArray()));
            }
        }
        JsonObject answer = new JsonObject();
        answer.add("messageIds", ids);
        return answer;
    }

    private <T> JsonObject produceValues(JsonObject request, Values<T> values) throws Exception {
        try (Producer<T> producer = client.newProducer(values.schema).topic(request.get("topic").getAsString()).create()) {
            for (JsonElement value : request.getAsJsonArray("values")) {
                producer.send(values.read.apply(value));
            }
        }
        return new JsonObject();
    }

    private <T> JsonObject receiveValues(JsonObject request, Values<T> values) throws Exception {
        JsonArray received = new JsonArray();
        try (Consumer<T> consumer = client.newConsumer(values.schema)
                .topic(request.get("topic").getAsString())
                .subscriptionName(request.get("subscription").getAsString())
                .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest)
                .subscribe()) {
            while (received.size() < request.get("count").getAsInt()) {
                Message<T> message = consumer.receive(request.get("timeoutMs").getAsInt(), TimeUnit.MILLISECONDS);
                if (message == null) {
                    break;
                }
                received.add(values.write.apply(message.getValue()));
                consumer.acknowledge(message);
            }
        }
        JsonObject answer = new JsonObject();
        answer.add("values", received);
        return answer;
    }

    private static TypedMessageBuilder<byte[]> toMessage(
            Producer<byte[]> producer, Transaction transaction, JsonObject message) {
        TypedMessageBuilder<byte[]> builder =
                transaction == null ? producer.newMessage() : producer.newMessage(transaction);
        JsonElement payload = message.get("payload");
        builder.value(payload.isJsonNull() ? null : Base64.getDecoder().decode(payload.getAsString()));
        if (message.has("key")) {
            builder.key(message.get("key").getAsString());
        }
        if (message.has("eventTime")) {
            builder.eventTime(message.get("eventTime").getAsLong());
        }
        if (message.has("properties")) {
            message.getAsJsonObject("properties").entrySet().forEach(entry -> builder.property(entry.getKey(), entry.getValue().getAsString()));
        }
        return builder;
    }

    private JsonObject subscribe(JsonObject request) throws Exception {
        ConsumerBuilder<byte[]> builder = client.newConsumer();
        if (request.has("otherTopics")) {
            request.getAsJsonArray("otherTopics").forEach(topic -> builder.topic(topic.getAsString()));
        }
        if (request.has("maxReconsumeTimes")) {
            builder.enableRetry(true).deadLetterPolicy(DeadLetterPolicy.builder()
                    .maxRedeliverCount(request.get("maxReconsumeTimes").getAsInt())
                    .build());
        }
        if (request.has("privateKeys")) {
            builder.cryptoKeyReader(new Keys(request.getAsJsonObject("privateKeys")));
        }
        consumers.put(request.get("consumer").getAsString(), builder
                .topic(request.get("topic").getAsString())
                .subscriptionName(request.get("subscription").getAsString())
                .subscriptionType(SubscriptionType.valueOf(request.get("type").getAsString()))
                .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest)
                .receiverQueueSize(request.get("receiverQueueSize").getAsInt())
                .subscribe());
        return new JsonObject();
    }

    private JsonObject receive(JsonObject request) throws Exception {
        Consumer<byte[]> consumer = consumers.get(request.get("consumer").getAsString());
        int count = request.get("count").getAsInt();
        JsonArray messages = new JsonArray();
        while (messages.size() < count) {
            Message<byte[]> message = consumer.receive(request.get("timeoutMs").getAsInt(), TimeUnit.MILLISECONDS);
            if (message == null) {
                break;
            }
            messages.add(toJson(message));
            Transaction transaction = transactionOf(request);
            if (transaction == null) {
                consumer.acknowledge(message);
            } else {
                consumer.acknowledgeAsync(message.getMessageId(), transaction).get(30, TimeUnit.SECONDS);
            }
        }
        JsonObject answer = new JsonObject();
        answer.add("messages", messages);
        return answer;
    }

    private JsonObject reconsumeLater(JsonObject request) throws Exception {
        Consumer<byte[]> consumer = consumers.get(request.get("consumer").getAsString());
        JsonArray messages = new JsonArray();
        Message<byte[]> message = consumer.receive(request.get("timeoutMs").getAsInt(), TimeUnit.MILLISECONDS);
        if (message != null) {
            messages.add(toJson(message));
            consumer.reconsumeLater(message, request.get("delayMs").getAsLong(), TimeUnit.MILLISECONDS);
        }
        JsonObject answer = new JsonObject();
        answer.add("messages", messages);
        return answer;
    }

    /** PEM-encoded public or private keys by name. */
    private static final class Keys implements CryptoKeyReader {
        private final JsonObject keys;

        private Keys(JsonObject keys) {
            this.keys = keys;
        }

        @Override
        public EncryptionKeyInfo getPublicKey(String name, Map<String, String> metadata) {
            return read(name);
        }

        @Override
        public EncryptionKeyInfo getPrivateKey(String name, Map<String, String> metadata) {
            return read(name);
        }

        private EncryptionKeyInfo read(String name) {
            byte[] key = keys.has(name) ? keys.get(name).getAsString().getBytes(StandardCharsets.UTF_8) : null;
            return new EncryptionKeyInfo(key, Map.of("read-by", "java"));
        }
    }

    private JsonObject readTable(JsonObject request) throws Exception {
        JsonArray entries = new JsonArray();
        try (TableView<byte[]> table = client.newTableViewBuilder(Schema.BYTES)
                .topic(request.get("topic").getAsString())
                .create()) {
            table.forEach((key, value) -> {
                JsonObject entry = new JsonObject();
                entry.addProperty("key", key);
                entry.addProperty("payload", Base64.getEncoder().encodeToString(value));
                entries.add(entry);
            });
        }
        JsonObject answer = new JsonObject();
        answer.add("entries", entries);
        return answer;
    }

    private static JsonObject toJson(Message<byte[]> message) {
        JsonObject json = new JsonObject();
        byte[] data = message.getData();
        json.addProperty("payload", data == null ? null : Base64.getEncoder().encodeToString(data));
        if (message.hasKey()) {
            json.addProperty("key", message.getKey());
        }
        JsonObject properties = new JsonObject();
        message.getProperties().forEach(properties::addProperty);
        json.add("properties", properties);
        json.addProperty("eventTime", message.getEventTime());
        json.addProperty("publishTime", message.getPublishTime());
        json.addProperty("producerName", message.getProducerName());
        json.addProperty("messageId", Base64.getEncoder().encodeToString(message.getMessageId().toByteArray()));
        return json;
    }
}
