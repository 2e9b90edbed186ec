package scenarios;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pulsar.client.admin.PulsarAdmin;
import org.apache.pulsar.client.api.PulsarClient;

/**
 * Runs Java client scenarios: {@code Main serviceUrl adminUrl name...}. Prints {@code ok name} or {@code failed name
 * reason} per scenario; {@code Main list} prints the names.
 */
public final class Main {
    private static final Map<String, Scenario> SCENARIOS = new LinkedHashMap<>();

    static {
        Delivery.addTo(SCENARIOS);
        Subscriptions.addTo(SCENARIOS);
        Schemas.addTo(SCENARIOS);
        Transactions.addTo(SCENARIOS);
        Topics.addTo(SCENARIOS);
    }

    public static void main(String[] args) throws Exception {
        if (args[0].equals("list")) {
            SCENARIOS.keySet().forEach(System.out::println);
            return;
        }
        try (PulsarClient client = PulsarClient.builder().serviceUrl(args[0]).enableTransaction(true).build();
                PulsarAdmin admin = PulsarAdmin.builder().serviceHttpUrl(args[1]).build()) {
            for (int i = 2; i < args.length; i++) {
                run(args[i], client, admin);
            }
        }
        System.exit(0);
    }

    private static void run(String name, PulsarClient client, PulsarAdmin admin) {
        String topic = "persistent://public/default/java-" + name + "-" + System.nanoTime();
        try {
            SCENARIOS.get(name).run(client, admin, topic);
            System.out.println("ok " + name);
        } catch (Throwable error) {
            StackTraceElement[] trace = error.getStackTrace();
            String where = "";
            for (StackTraceElement element : trace) {
                if (element.getClassName().startsWith("scenarios.") && !element.getMethodName().startsWith("check")) {
                    where = " at " + element;
                    break;
                }
            }
            System.out.println("failed " + name + " " + error.toString().replace('\n', ' ') + where);
        }
    }
}
