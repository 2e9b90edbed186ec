package shop;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.pulsar.common.schema.KeyValue;

/** The classes that the service publishes, and named samples of them. */
public final class Events {
  public enum Status { NEW, PAID, SHIPPED }

  public record Line(String sku, int quantity) {}

  /** Has the types whose JSON differs from their schema, and those that agree. */
  public record Order(
      UUID id,
      long sequence,
      Integer items,
      Status status,
      BigDecimal total,
      Instant placedAt,
      Date printedAt,
      OffsetDateTime paidAt,
      LocalDate dueOn,
      LocalDateTime packedAt,
      Map<String, Object> extras,
      Map<Long, String> shelves,
      Map<String, String> labels,
      @JsonProperty("total_cents") long totalCents,
      byte[] signature,
      List<Line> lines,
      String note) {
    @Override
    public String toString() {
      return String.join(
          " | ",
          Arrays.asList(
                  id, sequence, items, status, total, placedAt, printedAt == null ? null : printedAt.toInstant(), paidAt,
                  dueOn, packedAt, sorted(extras), sorted(shelves), sorted(labels), totalCents, Arrays.toString(signature),
                  lines, note)
              .stream()
              .map(String::valueOf)
              .toList());
    }
  }

  public static class Entity {
    private Long id;

    public Long getId() { return id; }
    public void setId(Long id) { this.id = id; }
  }

  /** A bean, whose JSON follows its getters and whose schema follows its fields. */
  @JsonPropertyOrder(alphabetic = true) // The order of getters differs between runs, which would change the capture.
  public static class Customer extends Entity {
    private boolean isActive;
    private int version;
    @JsonIgnore private String password = "secret";
    @JsonProperty("since") private Instant createdAt;
    private Customer referrer;
    public String currency = "EUR";

    public boolean isActive() { return isActive; }
    public void setActive(boolean active) { isActive = active; }
    public Customer getReferrer() { return referrer; }
    public void setReferrer(Customer referrer) { this.referrer = referrer; }
    public String getLabel() { return "customer " + getId(); }

    @Override
    public String toString() {
      return "Customer[" + getId() + ", " + isActive + ", " + createdAt + ", " + referrer + ", " + currency + "]";
    }
  }

  /** Has less common types. */
  public record Visit(
      ZonedDateTime startsAt,
      LocalTime opensAt,
      Duration stay,
      BigInteger serial,
      char gate,
      short floor,
      byte level,
      float weight,
      Set<Status> statuses,
      Map<Status, Line> lineByStatus,
      @JsonFormat(pattern = "dd.MM.yyyy") LocalDate bookedOn,
      @JsonFormat(shape = JsonFormat.Shape.STRING) BigDecimal fee) {}

  public record Foo(String name, Integer value) {}

  public record FooWithUnit(String name, Integer value, String unit) {}

  /** Reads a topic that Node owns, as docs/other-teams.md shows. */
  public record Refund(String id, long cents, String reason, String at) {}

  /** Avro cannot write a record class. */
  public static class Parcel {
    long grams;
    Status status;
    Instant sentAt;
    LocalDate dueOn;
    Stop from;
    Stop to;

    @Override
    public String toString() {
      return Arrays.asList(grams, status, sentAt, dueOn, from, to).toString();
    }
  }

  public static class Stop {
    String city;

    @Override
    public String toString() {
      return city;
    }
  }

  static Object sample(String name) {
    UUID id = UUID.fromString("3f2b8c1e-7a4d-4e9b-8c55-0d1e2f3a4b5c");
    Instant time = Instant.parse("2026-05-01T10:15:30.123Z");
    LocalDate day = LocalDate.of(2026, 5, 1);
    Line line = new Line("kettle", 2);
    return switch (name) {
      case "Order" -> new Order(
          id, 9007199254740993L, 3, Status.PAID, new BigDecimal("19.90"), time, Date.from(time),
          OffsetDateTime.parse("2026-05-01T12:15:30+02:00"), day, LocalDateTime.parse("2026-05-01T10:15"),
          Map.of("coupon", "SPRING26"), Map.of(7L, "top-left"), Map.of("channel", "storefront"), 1990,
          new byte[] {1, 2, -1}, List.of(line), "leave at the door");
      case "empty Order" -> new Order(
          null, 0, null, null, null, null, null, null, null, null, null, null, null, 0, null, null, null);
      case "Customer" -> customer(2, time, customer(1, null, null));
      case "Visit" -> new Visit(
          ZonedDateTime.parse("2026-05-01T12:15:30+02:00[Europe/Paris]"), LocalTime.parse("09:30:15.250"),
          Duration.ofMinutes(90), new BigInteger("123456789012345678901234567890"), 'B', (short) 12, (byte) 3, 1.5f,
          Set.of(Status.NEW), Map.of(Status.PAID, line), day, new BigDecimal("0.10"));
      case "Foo" -> new Foo("a", 1);
      case "Foo without value" -> new Foo("a", null);
      case "Foo pair" -> new KeyValue<>("first", new Foo("a", 1));
      case "FooWithUnit" -> new FooWithUnit("b", 2, "kg");
      case "Parcel" -> parcel(time, day);
      default -> throw new IllegalArgumentException("unknown sample " + name);
    };
  }

  static String describe(Object value) {
    return value instanceof KeyValue<?, ?> pair ? pair.getKey() + "=" + pair.getValue() : String.valueOf(value);
  }

  private static Customer customer(long id, Instant createdAt, Customer referrer) {
    Customer customer = new Customer();
    customer.setId(id);
    customer.setActive(true);
    customer.createdAt = createdAt;
    customer.referrer = referrer;
    return customer;
  }

  private static Parcel parcel(Instant sentAt, LocalDate dueOn) {
    Parcel parcel = new Parcel();
    parcel.grams = 1200;
    parcel.status = Status.SHIPPED;
    parcel.sentAt = sentAt;
    parcel.dueOn = dueOn;
    parcel.from = new Stop();
    parcel.from.city = "Oslo";
    return parcel;
  }

  private static Map<?, ?> sorted(Map<?, ?> map) {
    return map == null ? null : new TreeMap<>(map);
  }
}
