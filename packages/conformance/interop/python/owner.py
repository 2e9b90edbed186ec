"""A Python service that owns a JSON topic. It speaks the line protocol in interop/README.md."""

import enum
import json
import logging
import os
import sys

import pulsar
from pulsar.schema import Array, Boolean, Bytes, CustomEnum, Double, Integer, JsonSchema, Long, Map, Record, String


class Color(enum.Enum):
    RED = 1
    GREEN = 2


class Size(Record):
    width = Double(required=True)


class Product(Record):
    name = String(required=True)
    serial = Long()
    stock = Integer()
    color = CustomEnum(Color)
    listed = Boolean()
    code = Bytes()
    sizes = Array(Size())
    labels = Map(String())


SAMPLES = {
    "Product": lambda: Product(
        name="kettle",
        serial=9007199254740993,
        stock=3,
        color=Color.GREEN,
        listed=True,
        code=b"k-77",
        sizes=[Size(width=1.5)],
        labels={"channel": "storefront"},
    ),
    "empty Product": lambda: Product(name="kettle"),
}


def describe(product):
    sizes = product.sizes and [size.width for size in product.sizes]
    fields = [product.name, product.serial, product.stock, product.color, product.listed, product.code, sizes, product.labels]
    return " | ".join(map(str, fields))


class Owner:
    def __init__(self):
        self.client = None
        self.consumers = {}

    def connect(self, request):
        quiet = logging.getLogger("pulsar")
        quiet.setLevel(logging.ERROR)
        quiet.addHandler(logging.StreamHandler(sys.stderr))
        self.client = pulsar.Client(request["serviceUrl"], logger=quiet)
        return {}

    def produce(self, request):
        producer = self.client.create_producer(request["topic"], schema=JsonSchema(Product))
        for name in request["values"]:
            producer.send(SAMPLES[name]())
        producer.close()
        return {}

    def receive(self, request):
        key = (request["topic"], request["subscription"])
        if key not in self.consumers:
            earliest = pulsar.InitialPosition.Earliest
            self.consumers[key] = self.client.subscribe(*key, schema=JsonSchema(Product), initial_position=earliest)
        values = []
        while len(values) < request["count"]:
            try:
                message = self.consumers[key].receive(timeout_millis=request["timeoutMs"])
            except pulsar.Timeout:
                break
            values.append(describe(message.value()))
            self.consumers[key].acknowledge(message)
        return {"values": values}


def main():
    owner = Owner()
    operations = {"connect": owner.connect, "produceValues": owner.produce, "receiveValues": owner.receive}
    for line in sys.stdin:
        request = json.loads(line)
        try:
            answer = operations[request["op"]](request)
        except Exception as error:  # report every failure to the caller
            answer = {"error": f"{type(error).__name__}: {error}"}
        answer["id"] = request["id"]
        print(json.dumps(answer), flush=True)
    if owner.client is not None:
        owner.client.close()
    # The client's threads would abort an interpreter that is shutting down.
    os._exit(0)


if __name__ == "__main__":
    main()
