import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;

/** Java's side of `src/narrow-link.ts`. Takes a service URL, topic, count, size and time limit, and prints one JSON line. */
public final class NarrowLink {
    public static void main(String[] args) throws Exception {
        Producer<byte[]> producer = PulsarClient.builder().serviceUrl(args[0]).build().newProducer().topic(args[1]).create();
        int count = Integer.parseInt(args[2]);
        byte[] value = new byte[Integer.parseInt(args[3])];
        CountDownLatch unconfirmed = new CountDownLatch(count);
        long start = System.nanoTime();
        for (int n = 0; n < count; n++) sendUntilConfirmed(producer, value, unconfirmed);
        unconfirmed.await(Integer.parseInt(args[4]), TimeUnit.SECONDS);
        long seconds = Math.round((System.nanoTime() - start) / 1e9);
        System.out.println("{\"confirmed\":" + (count - unconfirmed.getCount()) + ",\"seconds\":" + seconds + "}");
        System.exit(0);
    }

    static void sendUntilConfirmed(Producer<byte[]> producer, byte[] value, CountDownLatch unconfirmed) {
        producer.sendAsync(value).whenComplete((id, error) -> {
            if (error == null) unconfirmed.countDown();
            else CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> sendUntilConfirmed(producer, value, unconfirmed));
        });
    }
}
