package shop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.Message;
import org.apache.pulsar.client.api.Schema;
import org.apache.pulsar.common.schema.KeyValueEncodingType;
import org.apache.pulsar.common.schema.SchemaType;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import org.springframework.pulsar.config.StartupFailurePolicy;
import org.springframework.pulsar.core.JSONSchemaUtil;
import org.springframework.pulsar.core.PulsarConsumerFactory;
import org.springframework.pulsar.core.PulsarTemplate;
import org.springframework.pulsar.core.SchemaResolver;
import org.springframework.pulsar.listener.DefaultPulsarMessageListenerContainer;
import org.springframework.pulsar.listener.PulsarContainerProperties;
import org.springframework.pulsar.listener.PulsarRecordMessageListener;

/** Exposes a Spring Boot service through the line protocol in interop/README.md. */
@SpringBootApplication
@SuppressWarnings({"unchecked", "rawtypes"})
public class Service {
  private static final ObjectMapper JSON = new ObjectMapper();
  /** What each running listener has received, by topic and subscription. */
  private static final Map<String, BlockingQueue<String>> RECEIVED = new HashMap<>();
  private static ConfigurableApplicationContext context;

  public static void main(String[] args) throws Exception {
    PrintStream responses = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    System.setOut(System.err);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      JsonNode request = JSON.readTree(line);
      ObjectNode response = JSON.createObjectNode().set("id", request.get("id"));
      try {
        switch (request.get("op").asText()) {
          case "connect" -> connect(request);
          case "produceValues" -> produce(request);
          case "receiveValues" -> receive(request, response.putArray("values"));
          default -> throw new IllegalArgumentException("unknown request");
        }
      } catch (Exception error) {
        response.put("error", NestedExceptionUtils.getMostSpecificCause(error).toString());
      }
      responses.println(response);
    }
    System.exit(0);
  }

  private static void connect(JsonNode request) {
    context =
        SpringApplication.run(
            Service.class,
            "--spring.pulsar.client.service-url=" + request.get("serviceUrl").asText(),
            "--spring.pulsar.consumer.subscription.initial-position=earliest",
            "--spring.pulsar.function.enabled=false",
            "--logging.level.root=warn");
  }

  private static void produce(JsonNode request) throws Exception {
    Schema schema = schemaOf(request.get("schema").asText());
    for (JsonNode name : request.get("values")) {
      context.getBean(PulsarTemplate.class).send(request.get("topic").asText(), Events.sample(name.asText()), schema);
    }
  }

  private static void receive(JsonNode request, ArrayNode values) throws Exception {
    String id = request.get("topic").asText() + " " + request.get("subscription").asText();
    if (!RECEIVED.containsKey(id)) RECEIVED.put(id, listen(request));
    while (values.size() < request.get("count").asInt()) {
      String value = RECEIVED.get(id).poll(request.get("timeoutMs").asLong(), TimeUnit.MILLISECONDS);
      if (value == null) break;
      values.add(value);
    }
  }

  /** Starts the container that @PulsarListener uses. It keeps running, as a service's listener does. */
  private static BlockingQueue<String> listen(JsonNode request) throws Exception {
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    PulsarContainerProperties properties = new PulsarContainerProperties();
    properties.setTopics(Set.of(request.get("topic").asText()));
    properties.setSubscriptionName(request.get("subscription").asText());
    properties.setSchema(schemaOf(request.get("schema").asText()));
    properties.setStartupFailurePolicy(StartupFailurePolicy.STOP);
    properties.setMessageListener((PulsarRecordMessageListener<?>) (consumer, message) -> received.add(describe(message)));
    new DefaultPulsarMessageListenerContainer<>(context.getBean(PulsarConsumerFactory.class), properties).start();
    return received;
  }

  private static String describe(Message<?> message) {
    try {
      return Events.describe(message.getValue());
    } catch (RuntimeException error) {
      return NestedExceptionUtils.getMostSpecificCause(error).toString();
    }
  }

  /** Takes a class of Events, optionally followed by a space and a variant. */
  private static Schema schemaOf(String name) throws Exception {
    String[] words = (name + " default").split(" ");
    Class type = Class.forName(Events.class.getName() + "$" + words[0]);
    return switch (words[1]) {
      case "boot-mapper" -> JSONSchemaUtil.schemaForTypeWithObjectMapper(type, context.getBean(ObjectMapper.class));
      case "avro" -> Schema.AVRO(type);
      case "pair" -> Schema.KeyValue(Schema.STRING, Schema.JSON(type), KeyValueEncodingType.SEPARATED);
      default -> context.getBean(SchemaResolver.class).resolveSchema(SchemaType.NONE, ResolvableType.forClass(type)).orElseThrow();
    };
  }
}
