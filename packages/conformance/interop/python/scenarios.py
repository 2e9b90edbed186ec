"""Runs Python (C++) client scenarios: `scenarios.py serviceUrl adminUrl name...`, or `scenarios.py list`.

Prints `ok name` or `failed name reason` for each.
"""

import subprocess
import sys
import tempfile
import threading
import time
import traceback
import urllib.request
from pathlib import Path

import pulsar
from pulsar import schema

SCENARIOS = {}


def scenario(function):
    SCENARIOS[function.__name__.replace("_", "-")] = function
    return function


class Context:
    def __init__(self, service_url, admin_url, name):
        self.service_url = service_url
        self.admin_url = admin_url
        self.topic = f"persistent://public/default/python-{name}-{time.time_ns()}"
        self.client = pulsar.Client(service_url, operation_timeout_seconds=20, logger=pulsar.ConsoleLogger(pulsar.LoggerLevel.Error))

    def admin(self, method, path, body=None):
        request = urllib.request.Request(f"{self.admin_url}/admin/v2/{path}", method=method, data=body)
        if body is not None:
            request.add_header("Content-Type", "application/json")
        with urllib.request.urlopen(request, timeout=20) as response:
            return response.read()

    def topic_path(self):
        return self.topic.replace("://", "/")


def check(holds, what):
    if not holds:
        raise AssertionError(what)


def check_equals(expected, actual, what):
    if expected != actual:
        raise AssertionError(f"{what}: expected {expected!r}, got {actual!r}")


def receive(consumer):
    return consumer.receive(timeout_millis=10_000)


def check_nothing(consumer):
    try:
        message = consumer.receive(timeout_millis=300)
    except pulsar.Timeout:
        return
    raise AssertionError(f"unexpected message: {message.data()!r}")


def produce(context, count, **options):
    producer = context.client.create_producer(context.topic, **options)
    ids = []
    done = threading.Event()

    def sent(result, message_id):
        ids.append((result, message_id))
        if len(ids) == count:
            done.set()

    for index in range(count):
        producer.send_async(str(index).encode(), sent, partition_key=f"k{index % 5}")
    producer.flush()
    check(done.wait(10), "all receipts")
    check(all(result == pulsar.Result.Ok for result, _ in ids), "all sends succeeded")
    producer.close()
    return [message_id for _, message_id in ids]


@scenario
def compression(context):
    kinds = pulsar.CompressionType
    for kind in (kinds.NONE, kinds.LZ4, kinds.ZLib, kinds.ZSTD, kinds.SNAPPY):
        topic = f"{context.topic}-{kind}"
        consumer = context.client.subscribe(topic, "s")
        for batched in (True, False):
            producer = context.client.create_producer(topic, compression_type=kind, batching_enabled=batched)
            producer.send(b"compress me " * 500)
            check_equals(b"compress me " * 500, receive(consumer).data(), f"{kind} payload")
        consumer.close()


@scenario
def chunking(context):
    payload = bytes(6 * 1024 * 1024 + 17)
    consumer = context.client.subscribe(context.topic, "s")
    producer = context.client.create_producer(context.topic, chunking_enabled=True)
    producer.send(payload)
    message = receive(consumer)
    check(message.data() == payload, "the large payload")
    consumer.acknowledge(message)


@scenario
def encryption(context):
    with tempfile.TemporaryDirectory() as folder:
        private, public = Path(folder, "private.pem"), Path(folder, "public.pem")
        subprocess.run(["openssl", "genrsa", "-out", private, "2048"], check=True, capture_output=True)
        subprocess.run(["openssl", "rsa", "-in", private, "-pubout", "-out", public], check=True, capture_output=True)
        keys = pulsar.CryptoKeyReader(str(public), str(private))
        consumer = context.client.subscribe(context.topic, "s", crypto_key_reader=keys)
        producer = context.client.create_producer(context.topic, encryption_key="key", crypto_key_reader=keys)
        producer.send(b"secret")
        check_equals(b"secret", receive(consumer).data(), "decrypted")


@scenario
def exclusive(context):
    consumer = context.client.subscribe(context.topic, "s")
    try:
        context.client.subscribe(context.topic, "s")
        raise AssertionError("a second exclusive consumer was accepted")
    except pulsar.ConsumerBusy:
        pass
    produce(context, 50)
    for index in range(50):
        check_equals(str(index).encode(), receive(consumer).data(), "order")


@scenario
def shared(context):
    consumers = [
        context.client.subscribe(context.topic, "s", pulsar.ConsumerType.Shared, receiver_queue_size=10) for _ in range(2)
    ]
    produce(context, 100, batching_enabled=False)
    seen, shares, deadline = set(), [0, 0], time.monotonic() + 20
    while len(seen) < 100:
        check(time.monotonic() < deadline, f"all messages arrived, so far {len(seen)}")
        for number, consumer in enumerate(consumers):
            try:
                message = consumer.receive(timeout_millis=50)
            except pulsar.Timeout:
                continue
            check(message.data() not in seen, "no duplicates")
            seen.add(message.data())
            shares[number] += 1
            consumer.acknowledge(message)
    check(min(shares) >= 30, f"both consumers receive messages: {shares}")


@scenario
def failover(context):
    first = context.client.subscribe(context.topic, "s", pulsar.ConsumerType.Failover, consumer_name="a")
    second = context.client.subscribe(context.topic, "s", pulsar.ConsumerType.Failover, consumer_name="b")
    produce(context, 10, batching_enabled=False)
    active, other = first, second
    try:
        message = first.receive(timeout_millis=3000)
    except pulsar.Timeout:
        active, other = second, first
        message = receive(second)
    check_equals(b"0", message.data(), "the first message")
    active.acknowledge(message)
    check_nothing(other)
    active.close()
    check_equals(b"1", receive(other).data(), "the other consumer takes over")


@scenario
def key_shared(context):
    consumers = [context.client.subscribe(context.topic, "s", pulsar.ConsumerType.KeyShared) for _ in range(3)]
    produce(context, 100, batching_enabled=False)
    owner, received, deadline = {}, 0, time.monotonic() + 20
    while received < 100:
        check(time.monotonic() < deadline, f"all messages arrived, so far {received}")
        for number, consumer in enumerate(consumers):
            try:
                message = consumer.receive(timeout_millis=20)
            except pulsar.Timeout:
                continue
            check_equals(number, owner.setdefault(message.partition_key(), number), "one consumer per key")
            received += 1
            consumer.acknowledge(message)


@scenario
def negative_ack(context):
    consumer = context.client.subscribe(
        context.topic, "s", pulsar.ConsumerType.Shared, negative_ack_redelivery_delay_ms=200
    )
    produce(context, 1, batching_enabled=False)
    message = receive(consumer)
    consumer.negative_acknowledge(message)
    again = receive(consumer)
    check_equals(1, again.redelivery_count(), "redelivery count")
    consumer.acknowledge(again)


@scenario
def cumulative_ack(context):
    context.client.subscribe(context.topic, "s").close()
    produce(context, 20, batching_enabled=False)
    consumer = context.client.subscribe(context.topic, "s")
    for _ in range(12):
        message = receive(consumer)
    consumer.acknowledge_cumulative(message)
    consumer.close()
    consumer = context.client.subscribe(context.topic, "s")
    check_equals(b"12", receive(consumer).data(), "resumes after the acknowledged message")


@scenario
def dead_letter(context):
    dead = context.client.subscribe(f"{context.topic}-s-DLQ", "dead")
    policy = pulsar.ConsumerDeadLetterPolicy(max_redeliver_count=2)
    consumer = context.client.subscribe(
        context.topic, "s", pulsar.ConsumerType.Shared, negative_ack_redelivery_delay_ms=100, dead_letter_policy=policy
    )
    produce(context, 1, batching_enabled=False)
    for _ in range(3):
        consumer.negative_acknowledge(receive(consumer))
    check_equals(b"0", receive(dead).data(), "dead letter")


@scenario
def seek(context):
    consumer = context.client.subscribe(context.topic, "s")
    produce(context, 5, batching_enabled=False)
    time.sleep(0.05)
    middle = int(time.time() * 1000)
    time.sleep(0.05)
    produce(context, 5, batching_enabled=False)
    ids = [receive(consumer).message_id() for _ in range(10)]
    consumer.seek(ids[2])
    check_equals(b"3", receive(consumer).data(), "after the id")
    consumer.seek(middle)
    check_equals(b"0", receive(consumer).data(), "first of the second five")
    consumer.seek(pulsar.MessageId.earliest)
    check_equals(b"0", receive(consumer).data(), "from the start")


@scenario
def reader(context):
    produce(context, 10)
    reading = context.client.create_reader(context.topic, pulsar.MessageId.earliest)
    ids = []
    while reading.has_message_available():
        message = reading.read_next(timeout_millis=10_000)
        check_equals(str(len(ids)).encode(), message.data(), "order")
        ids.append(message.message_id())
    check_equals(10, len(ids), "messages")
    later = context.client.create_reader(context.topic, ids[4])
    check_equals(b"5", later.read_next(timeout_millis=10_000).data(), "exclusive start")
    inclusive = context.client.create_reader(context.topic, ids[4], start_message_id_inclusive=True)
    check_equals(b"4", inclusive.read_next(timeout_millis=10_000).data(), "inclusive start")


class Reading(schema.Record):
    host = schema.String()
    value = schema.Double()


@scenario
def schemas(context):
    for number, kind in enumerate((schema.JsonSchema(Reading), schema.AvroSchema(Reading))):
        topic = f"{context.topic}-{number}"
        consumer = context.client.subscribe(topic, "s", schema=kind)
        producer = context.client.create_producer(topic, schema=kind)
        producer.send(Reading(host="host", value=1.5))
        check_equals(1.5, receive(consumer).value().value, "value")
    try:
        context.client.create_producer(f"{context.topic}-0", schema=schema.StringSchema())
        raise AssertionError("an incompatible schema was accepted")
    except pulsar.IncompatibleSchema:
        pass


@scenario
def partitions(context):
    context.admin("PUT", f"{context.topic_path()}/partitions", b"3")
    check_equals(3, len(context.client.get_topic_partitions(context.topic)), "partitions")
    consumer = context.client.subscribe(context.topic, "s")
    produce(context, 60, message_routing_mode=pulsar.PartitionsRoutingMode.RoundRobinDistribution, batching_enabled=False)
    used = {receive(consumer).topic_name() for _ in range(60)}
    check(len(used) > 1, f"more than one partition is used: {used}")


@scenario
def pattern(context):
    import re

    produce(context, 1)
    consumer = context.client.subscribe(
        re.compile(f"{context.topic}.*"), "s", initial_position=pulsar.InitialPosition.Earliest
    )
    check_equals(b"0", receive(consumer).data(), "message from the existing topic")


@scenario
def table_view(context):
    producer = context.client.create_producer(context.topic)
    producer.send(b"1", partition_key="a")
    producer.send(b"2", partition_key="a")
    view = context.client.create_table_view(context.topic)
    check_equals(b"2", view.get("a"), "last value")


@scenario
def delayed_delivery(context):
    from datetime import timedelta

    consumer = context.client.subscribe(context.topic, "s", pulsar.ConsumerType.Shared)
    producer = context.client.create_producer(context.topic)
    sent_at = time.monotonic()
    # Apache Pulsar can deliver up to one tick (1000 ms) early.
    producer.send(b"late", deliver_after=timedelta(milliseconds=2500))
    producer.send(b"soon")
    check_equals(b"soon", receive(consumer).data(), "the delayed message does not block later ones")
    check_equals(b"late", receive(consumer).data(), "the delayed message arrives")
    check(time.monotonic() - sent_at >= 1.4, "after its delay")


@scenario
def access_modes(context):
    mode = pulsar.ProducerAccessMode.Exclusive
    context.client.create_producer(context.topic, access_mode=mode)
    try:
        context.client.create_producer(context.topic, access_mode=mode)
        raise AssertionError("a second exclusive producer was accepted")
    except pulsar.ProducerFenced:
        pass


@scenario
def unsubscribe(context):
    consumer = context.client.subscribe(context.topic, "s")
    consumer.unsubscribe()
    check_equals(b"[]", context.admin("GET", f"{context.topic_path()}/subscriptions"), "subscriptions")


def run(service_url, admin_url, name):
    try:
        context = Context(service_url, admin_url, name)
        try:
            SCENARIOS[name](context)
        finally:
            context.client.close()
        print(f"ok {name}", flush=True)
    except Exception as error:
        line = traceback.extract_tb(error.__traceback__)[-1]
        print(f"failed {name} {type(error).__name__}: {error} at line {line.lineno}".replace("\n", " "), flush=True)


if sys.argv[1] == "list":
    print("\n".join(SCENARIOS))
else:
    for wanted in sys.argv[3:]:
        run(sys.argv[1], sys.argv[2], wanted)
