import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pulsar.client.api.v5.Message;
import org.apache.pulsar.client.api.v5.Producer;
import org.apache.pulsar.client.api.v5.PulsarClient;
import org.apache.pulsar.client.api.v5.StreamConsumer;
import org.apache.pulsar.client.api.v5.config.BatchingPolicy;
import org.apache.pulsar.client.api.v5.config.SubscriptionInitialPosition;
import org.apache.pulsar.client.api.v5.schema.Schema;

/** Exposes Java's V5 client through the line protocol in interop/README.md. */
public final class Peer {
    /** Every message is this Avro record. */
    public static final class Note {
        public String payload;
    }

    private final Schema<Note> schema = Schema.avro(Note.class);
    /** Producers stay open, so that they meet the splits and merges. */
    private final Map<String, Producer<Note>> producers = new HashMap<>();
    private final Map<String, StreamConsumer<Note>> consumers = new HashMap<>();
    private PulsarClient client;

    public static void main(String[] args) throws Exception {
        // The client logs to standard output, so this must come before any of its classes loads.
        PrintStream out = System.out;
        System.setOut(System.err);
        Gson gson = new Gson();
        Peer peer = new Peer();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            JsonObject request = gson.fromJson(line, JsonObject.class);
            Map<String, Object> response = new HashMap<>(Map.of("id", request.get("id")));
            try {
                peer.perform(request, response);
            } catch (Exception e) {
                response.put("error", e.toString());
            }
            out.println(gson.toJson(response));
        }
        System.exit(0);
    }

    private void perform(JsonObject request, Map<String, Object> response) throws Exception {
        switch (text(request, "op")) {
            case "connect" -> client = PulsarClient.builder().serviceUrl(text(request, "serviceUrl")).build();
            case "produce" -> produce(request);
            case "subscribe" -> consumers.put(text(request, "consumer"), client.newStreamConsumer(schema)
                    .topic(text(request, "topic"))
                    .subscriptionName(text(request, "subscription"))
                    .subscriptionInitialPosition(SubscriptionInitialPosition.EARLIEST)
                    .subscribe());
            case "receive" -> response.put("messages", receive(request));
            case "close" -> consumers.remove(text(request, "consumer")).close();
            default -> throw new IllegalArgumentException("unknown op " + request.get("op"));
        }
    }

    private void produce(JsonObject request) throws Exception {
        String topic = text(request, "topic");
        if (!producers.containsKey(topic)) {
            BatchingPolicy batching = BatchingPolicy.builder().enabled(request.get("batching").getAsBoolean()).build();
            producers.put(topic, client.newProducer(schema).topic(topic).batchingPolicy(batching).create());
        }
        List<CompletableFuture<?>> sent = new ArrayList<>();
        boolean isFirst = true;
        for (JsonElement element : request.getAsJsonArray("messages")) {
            JsonObject message = element.getAsJsonObject();
            Note note = new Note();
            note.payload = text(message, "payload");
            String key = text(message, "key");
            // An asynchronous send to a segment that was just sealed may never complete. A synchronous one waits for
            // the new layout.
            if (isFirst) {
                producers.get(topic).newMessage().key(key).value(note).send();
            } else {
                sent.add(producers.get(topic).async().newMessage().key(key).value(note).send());
            }
            isFirst = false;
        }
        for (CompletableFuture<?> receipt : sent) {
            receipt.get();
        }
    }

    private List<Map<String, String>> receive(JsonObject request) throws Exception {
        StreamConsumer<Note> consumer = consumers.get(text(request, "consumer"));
        List<Map<String, String>> messages = new ArrayList<>();
        while (messages.size() < request.get("count").getAsInt()) {
            Message<Note> message = consumer.receive(Duration.ofMillis(request.get("timeoutMs").getAsLong()));
            if (message == null) {
                break;
            }
            messages.add(Map.of("key", message.key().orElseThrow(), "payload", message.value().payload));
            consumer.acknowledgeCumulative(message.id());
        }
        return messages;
    }

    private static String text(JsonObject object, String field) {
        return object.get(field).getAsString();
    }
}
