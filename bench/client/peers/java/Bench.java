import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.avro.reflect.AvroSchema;
import org.apache.avro.reflect.Nullable;
import org.apache.pulsar.client.api.BatcherBuilder;
import org.apache.pulsar.client.api.CompressionType;
import org.apache.pulsar.client.api.HashingScheme;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.Schema;
import org.apache.pulsar.client.api.SubscriptionInitialPosition;
import org.apache.pulsar.client.api.SubscriptionType;
import org.apache.pulsar.client.api.TypedMessageBuilder;
import org.apache.pulsar.client.api.schema.SchemaDefinition;
import shop.OrderProto;

/** Benchmarks the Java client. Reads jobs and prints their results as JSON lines. */
public final class Bench<T> {
    static final class Job {
        String kind;
        String serviceUrl;
        String topic;
        String subscription;
        String samplesFile;
        String format;
        String compression;
        boolean batched;
        boolean keyBasedBatching;
        String hashingScheme;
        String ordering;
        int concurrency;
        int handlerMs;
        boolean awaitsAcks;
        long brokerPid;
        int perSecond;
        int openSends;
        int warmUpMessages;
        double warmUpSeconds;
        int messages;
        double seconds;
    }

    static final class Sample {
        String key;
        Map<String, String> properties;
        String text;
        Order order;
    }

    public static final class Order {
        @Nullable public String coupon;
        @AvroSchema("{\"type\":\"long\",\"logicalType\":\"timestamp-millis\"}") public long createdAt;
        public String currency;
        public String customerId;
        public String id;
        public List<Item> items;
        public Status status;
        public double total;
    }

    public static final class Item {
        public long priceCents;
        public int quantity;
        public String sku;
        public String title;
    }

    public enum Status { PLACED, PAID, SHIPPED }

    /** A message count and an end time. 0 means unlimited. */
    record Limit(int messages, long endNanos) {
        static Limit of(int messages, double seconds) {
            return new Limit(messages, seconds == 0 ? 0 : System.nanoTime() + (long) (seconds * 1e9));
        }

        boolean isReached(int count) {
            return (messages > 0 && count >= messages)
                    || (endNanos != 0 && count % 64 == 0 && System.nanoTime() >= endNanos);
        }
    }

    /** Runs until the limit is reached, and returns the number of messages. */
    interface Load {
        int run(Limit limit) throws Exception;
    }

    static final Gson GSON = new Gson();
    static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor();
    /** A ring of the most recent latencies. */
    static final double[] LATENCIES = new double[1 << 21];

    final AtomicInteger latencyCount = new AtomicInteger();
    final PulsarClient client;
    final Job job;
    final Schema<T> schema;
    final Function<Sample, T> valueOf;
    volatile Runnable onValue = () -> {};

    Bench(Job job, Schema<T> schema, Function<Sample, T> valueOf) throws Exception {
        this.client = PulsarClient.builder().serviceUrl(job.serviceUrl).build();
        this.job = job;
        this.schema = schema;
        this.valueOf = valueOf;
    }

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
        SchemaDefinition<Order> order =
                SchemaDefinition.<Order>builder().withPojo(Order.class).withAlwaysAllowNull(false).build();
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = lines.readLine()) != null; ) {
            Job job = GSON.fromJson(line, Job.class);
            Bench<?> bench = switch (job.format) {
                case "json" -> new Bench<>(job, Schema.JSON(order), sample -> sample.order);
                case "nullable-json" -> new Bench<>(job, Schema.JSON(Order.class), sample -> sample.order);
                case "avro" -> new Bench<>(job, Schema.AVRO(order), sample -> sample.order);
                case "protobuf" -> new Bench<>(job, Schema.PROTOBUF_NATIVE(OrderProto.Order.class), Bench::toProtobuf);
                default -> new Bench<>(job, Schema.BYTES, sample -> sample.text.getBytes(StandardCharsets.UTF_8));
            };
            System.out.println(GSON.toJson(bench.run()));
        }
        Runtime.getRuntime().halt(0);
    }

    static OrderProto.Order toProtobuf(Sample sample) {
        Order order = sample.order;
        OrderProto.Order.Builder builder = OrderProto.Order.newBuilder()
                .setCoupon(Objects.requireNonNullElse(order.coupon, ""))
                .setCreatedAt(order.createdAt)
                .setCurrency(order.currency)
                .setCustomerId(order.customerId)
                .setId(order.id)
                .setStatusValue(order.status.ordinal())
                .setTotal(order.total);
        for (Item item : order.items) {
            builder.addItemsBuilder()
                    .setPriceCents(item.priceCents)
                    .setQuantity(item.quantity)
                    .setSku(item.sku)
                    .setTitle(item.title);
        }
        return builder.build();
    }

    Map<String, Object> run() throws Exception {
        Load load = switch (job.kind) {
            case "produce" -> sendMany();
            case "await" -> sendFromThreads();
            case "paced" -> sendAtRate();
            case "latency" -> sendAndReceive();
            default -> consume();
        };
        load.run(Limit.of(job.warmUpMessages, job.warmUpSeconds));
        Map<String, Object> outcome = measure(load);
        client.close();
        return outcome;
    }

    /** Returns a function that builds the sample with the given number, counting in rotation. */
    IntFunction<TypedMessageBuilder<T>> createProducer() throws Exception {
        Sample[] samples = GSON.fromJson(Files.readString(Path.of(job.samplesFile)), Sample[].class);
        List<T> values = Arrays.stream(samples).map(valueOf).toList();
        Producer<T> producer = client.newProducer(schema)
                .topic(job.topic)
                .enableBatching(job.batched)
                .batcherBuilder(job.keyBasedBatching ? BatcherBuilder.KEY_BASED : BatcherBuilder.DEFAULT)
                .hashingScheme(HashingScheme.valueOf(Objects.requireNonNullElse(job.hashingScheme, "JavaStringHash")))
                .maxPendingMessages(Math.max(job.openSends, 1000))
                .blockIfQueueFull(true)
                .compressionType(CompressionType.valueOf(job.compression))
                .create();
        return index -> {
            int at = index % samples.length;
            return producer.newMessage().key(samples[at].key).properties(samples[at].properties).value(values.get(at));
        };
    }

    void listen() throws Exception {
        SubscriptionType shared = switch (Objects.requireNonNullElse(job.ordering, "none")) {
            case "key" -> SubscriptionType.Key_Shared;
            case "topic" -> SubscriptionType.Failover;
            default -> SubscriptionType.Shared;
        };
        Semaphore slots = new Semaphore(job.concurrency);
        client.newConsumer(schema)
                .topic(job.topic)
                .subscriptionName(job.subscription)
                .subscriptionType(job.kind.equals("work") ? shared : SubscriptionType.Exclusive)
                .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest)
                .enableBatchIndexAcknowledgment(true)
                .messageListener((consumer, message) -> {
                    Objects.requireNonNull(message.getValue());
                    if (job.awaitsAcks) {
                        Objects.requireNonNull(message.getProperty("traceId"));
                    }
                    if (job.handlerMs == 0) {
                        onValue.run();
                        consumer.acknowledgeAsync(message);
                        return;
                    }
                    slots.acquireUninterruptibly();
                    TIMER.schedule(() -> {
                        onValue.run();
                        consumer.acknowledgeAsync(message);
                        slots.release();
                    }, job.handlerMs, TimeUnit.MILLISECONDS);
                })
                .subscribe();
    }

    Load sendMany() throws Exception {
        IntFunction<TypedMessageBuilder<T>> message = createProducer();
        return limit -> {
            Semaphore room = new Semaphore(job.openSends);
            int sent = 0;
            for (; !limit.isReached(sent); sent++) {
                room.acquire();
                long started = System.nanoTime();
                message.apply(sent).sendAsync().whenComplete((id, error) -> {
                    if (error != null) {
                        fail(error);
                    }
                    recordLatency(started);
                    room.release();
                });
            }
            room.acquire(job.openSends);
            return sent;
        };
    }

    /** Times each send from when it was due, so that a stalled client cannot hide its delay. */
    Load sendAtRate() throws Exception {
        IntFunction<TypedMessageBuilder<T>> message = createProducer();
        return limit -> {
            long started = System.nanoTime();
            CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
            int sent = 0;
            for (; !limit.isReached(sent); sent++) {
                long due = started + sent * 1_000_000_000L / job.perSecond;
                while (System.nanoTime() < due) {
                    Thread.sleep(1);
                }
                last = message.apply(sent).sendAsync().thenRun(() -> recordLatency(due));
            }
            last.get();
            return sent;
        };
    }

    /** Each caller is a thread that blocks in {@code send()}, which flushes the batch at once. */
    Load sendFromThreads() throws Exception {
        IntFunction<TypedMessageBuilder<T>> message = createProducer();
        return limit -> {
            AtomicInteger sent = new AtomicInteger();
            List<Thread> callers = new ArrayList<>();
            for (int i = 0; i < job.openSends; i++) {
                callers.add(new Thread(() -> {
                    while (System.nanoTime() < limit.endNanos()) {
                        long started = System.nanoTime();
                        try {
                            message.apply(sent.getAndIncrement()).send();
                        } catch (Exception error) {
                            fail(error);
                        }
                        recordLatency(started);
                    }
                }));
            }
            callers.forEach(Thread::start);
            for (Thread caller : callers) {
                caller.join();
            }
            return sent.get();
        };
    }

    Load consume() throws Exception {
        listen();
        return limit -> {
            int[] seen = {0};
            CompletableFuture<Integer> done = new CompletableFuture<>();
            onValue = () -> {
                if (limit.isReached(++seen[0])) {
                    done.complete(seen[0]);
                }
            };
            return done.get();
        };
    }

    /** Sends each message after the previous one is received. */
    Load sendAndReceive() throws Exception {
        Semaphore received = new Semaphore(0);
        onValue = received::release;
        listen();
        IntFunction<TypedMessageBuilder<T>> message = createProducer();
        return limit -> {
            int seen = 0;
            for (; !limit.isReached(seen); seen++) {
                long started = System.nanoTime();
                CompletableFuture<MessageId> receipt = message.apply(seen).sendAsync();
                received.acquire();
                recordLatency(started);
                receipt.get();
            }
            return seen;
        };
    }

    void recordLatency(long startedNanos) {
        LATENCIES[latencyCount.getAndIncrement() % LATENCIES.length] = (System.nanoTime() - startedNanos) / 1e6;
    }

    Map<String, Object> measure(Load load) throws Exception {
        latencyCount.set(0);
        double brokerCpu = brokerCpuSeconds();
        long started = System.nanoTime();
        double cpu = cpuSeconds();
        long compilingMs = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
        Map<String, Object> outcome = new TreeMap<>();
        outcome.put("messages", load.run(Limit.of(job.messages, job.seconds)));
        outcome.put("seconds", (System.nanoTime() - started) / 1e9);
        outcome.put("cpuSeconds", cpuSeconds() - cpu);
        outcome.put("brokerCpuSeconds", job.brokerPid == 0 ? null : brokerCpuSeconds() - brokerCpu);
        compilingMs = ManagementFactory.getCompilationMXBean().getTotalCompilationTime() - compilingMs;
        outcome.put("compilingSeconds", compilingMs / 1e3);
        int samples = Math.min(latencyCount.get(), LATENCIES.length);
        Arrays.sort(LATENCIES, 0, samples);
        outcome.put("p50Ms", samples == 0 ? 0 : LATENCIES[samples / 2]);
        outcome.put("p99Ms", samples == 0 ? 0 : LATENCIES[(int) (samples * 99L / 100)]);
        outcome.put("peakRssMb", peakRss());
        return outcome;
    }

    static void fail(Throwable error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    double brokerCpuSeconds() {
        return ProcessHandle.of(job.brokerPid)
                .flatMap(broker -> broker.info().totalCpuDuration())
                .map(time -> time.toNanos() / 1e9)
                .orElse(0.0);
    }

    static double cpuSeconds() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime() / 1e9;
    }

    static double peakRss() throws Exception {
        Path status = Path.of("/proc/self/status");
        if (!Files.exists(status)) {
            return 0;
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D+", "")) / 1024)
                .findFirst()
                .orElse(0);
    }
}
