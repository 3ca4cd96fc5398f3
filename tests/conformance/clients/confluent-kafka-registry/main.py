"""The serializers of confluent-kafka: what they write with schemas in the registry, they can read."""

import json
import os
import subprocess
import sys

from confluent_kafka import Consumer, KafkaError, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import (Metadata, MetadataProperties, Schema, SchemaReference, SchemaRegistryClient,
                                             header_schema_id_serializer)
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, text_format, timestamp_pb2, wrappers_pb2

AVRO = '{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}, {"name": "item", "type": "string"}]}'
JSON = ('{"$schema": "http://json-schema.org/draft-07/schema#", "title": "Order", "type": "object",'
        ' "properties": {"id": {"type": "integer"}, "item": {"type": "string"}}, "required": ["id"]}')
# The deserializers refuse values of less than 6 bytes, even if the id is in a header.
ORDER = {"id": 7, "item": "pencil"}
ORDER_PROTO = """
    name: "order.proto" package: "shop" syntax: "proto3"
    message_type { name: "Empty" }
    message_type {
      name: "Order"
      field { name: "id" number: 1 type: TYPE_INT32 label: LABEL_OPTIONAL json_name: "id" }
      field { name: "item" number: 2 type: TYPE_STRING label: LABEL_OPTIONAL json_name: "item" }
    }"""
# The same as people write it. The serializer sends the binary form.
ORDER_TEXT = 'syntax = "proto3"; package shop; message Empty {} message Order { int32 id = 1; string item = 2; }'
INVOICE_PROTO = f"""
    name: "invoice.proto" package: "shop" syntax: "proto3"
    dependency: ["order.proto", "{timestamp_pb2.DESCRIPTOR.name}", "{wrappers_pb2.DESCRIPTOR.name}"]
    options {{ java_package: "com.example.shop" java_multiple_files: true optimize_for: CODE_SIZE }}
    message_type {{
      name: "Invoice"
      field {{ name: "order" number: 1 type: TYPE_MESSAGE type_name: ".shop.Order" label: LABEL_OPTIONAL }}
      field {{ name: "due" number: 2 type: TYPE_MESSAGE type_name: ".google.protobuf.Timestamp" label: LABEL_OPTIONAL }}
      field {{ name: "note" number: 3 type: TYPE_MESSAGE type_name: ".google.protobuf.StringValue" label: LABEL_OPTIONAL
               options {{ deprecated: true }} }}
      field {{ name: "cents" number: 4 type: TYPE_INT32 label: LABEL_REPEATED options {{ packed: false }} }}
    }}"""
LOOK_UP = {"auto.register.schemas": False}
IN_HEADER = {"schema.id.serializer": header_schema_id_serializer}


def message_class(file, name):
    """What protoc would generate."""
    pool = descriptor_pool.Default()
    pool.Add(text_format.Parse(file, descriptor_pb2.FileDescriptorProto()))
    return message_factory.GetMessageClass(pool.FindMessageTypeByName(name))


Order = message_class(ORDER_PROTO, "shop.Order")
Invoice = message_class(INVOICE_PROTO, "shop.Invoice")


class Uses:
    def __init__(self, bootstrap, url, prefix):
        self.bootstrap, self.url, self.prefix = bootstrap, url, prefix
        self.registry = self.client()
        self.producer = Producer({"bootstrap.servers": bootstrap})

    def client(self):
        """With a shared client, serializers and deserializers would find each schema in its cache."""
        return SchemaRegistryClient({"url": self.url})

    def formats(self, conf):
        """For each format: its name, an order, and a serializer and a deserializer for it."""
        return [
            ("avro", ORDER, AvroSerializer(self.client(), AVRO, conf=conf), AvroDeserializer(self.client())),
            ("json", ORDER, JSONSerializer(JSON, self.client(), conf=conf),
             JSONDeserializer(None, schema_registry_client=self.client())),
            ("protobuf", Order(**ORDER), ProtobufSerializer(Order, self.client(), conf),
             ProtobufDeserializer(Order, {}, self.client())),
        ]

    def register(self, name, schema):
        return self.registry.register_schema(f"{self.prefix}-{name}-value", schema)

    def send(self, name, data, headers):
        """Returns the broker's error, or None."""
        errors = []
        self.producer.produce(f"{self.prefix}-{name}", data, headers=headers, partition=0,
                              on_delivery=lambda error, _: errors.append(error))
        assert self.producer.flush(30) == 0, "the record was not sent"
        return errors[0]

    def receive(self, name, deserializer):
        """Returns the first record of a topic, and its decoded value."""
        topic = f"{self.prefix}-{name}"
        consumer = Consumer({"bootstrap.servers": self.bootstrap, "group.id": topic, "auto.offset.reset": "earliest"})
        consumer.subscribe([topic])
        message = consumer.poll(30)
        consumer.close()
        assert message is not None and not message.error(), message and message.error()
        return message, deserializer(message.value(), SerializationContext(topic, MessageField.VALUE, message.headers()))

    def exchange(self, name, value, serializer, deserializer):
        """Sends a record through a topic, and returns it."""
        context = SerializationContext(f"{self.prefix}-{name}", MessageField.VALUE, [])
        error = self.send(name, serializer(value, context), context.headers)
        assert error is None, f"{name}: {error}"
        message, found = self.receive(name, deserializer)
        assert found == value, f"{name}: expected {value}, found {found}"
        return message

    def exchange_with_id(self, id, name, *how):
        found = int.from_bytes(self.exchange(name, *how).value()[1:5], "big")
        assert found == id, f"{name}: expected schema {id}, found {found}"

    def tool(self, script, *arguments, input=""):
        """Runs one of our commands and returns its output."""
        done = subprocess.run(
            [f"{os.environ['BARNABAS_HOME']}/bin/{script}", "--bootstrap-server", self.bootstrap,
             "--property", f"schema.registry.url={self.url}", *arguments],
            input=input, capture_output=True, text=True, timeout=60)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def shown(self, pattern, count):
        """The values that our console consumer shows."""
        return [json.loads(line) for line in self.tool(
            "kafka-avro-console-consumer.sh", "--include", f"{self.prefix}-{pattern}", "--from-beginning",
            "--max-messages", str(count)).splitlines()]

    def serializers(self):
        for name, *how in self.formats({}):
            self.exchange(name, *how)

    def references(self):
        avro = Schema('{"type": "record", "name": "Invoice", "fields": [{"name": "order", "type": "Order"}]}', "AVRO",
                      [SchemaReference("Order", f"{self.prefix}-part-avro-value", 1)])
        self.register("part-avro", Schema(AVRO, "AVRO"))
        self.exchange("references-avro", {"order": ORDER}, AvroSerializer(self.client(), avro),
                      AvroDeserializer(self.client()))
        invoice = Schema('{"title": "Invoice", "type": "object", "properties": {"order": {"$ref": "order.json"}}}', "JSON",
                         [SchemaReference("order.json", f"{self.prefix}-part-json-value", 1)])
        self.register("part-json", Schema(JSON, "JSON"))
        self.exchange("references-json", {"order": ORDER}, JSONSerializer(invoice, self.client(), conf=IN_HEADER),
                      JSONDeserializer(None, schema_registry_client=self.client()))
        # The second serializer must find what the first has registered, with its imports and options.
        for conf in {}, LOOK_UP:
            self.exchange("references-protobuf", Invoice(order=ORDER, due={"seconds": 1}, note={"value": "n"}, cents=[1, 2]),
                          ProtobufSerializer(Invoice, self.client(), conf), ProtobufDeserializer(Invoice, {}, self.client()))
        shown = self.shown("references-.*", 4)
        assert [value["order"] for value in shown] == [ORDER] * 4, shown

    def without_registering(self):
        """The schemas are registered with other white space than the serializers send, or as text."""
        texts = {"avro": json.dumps(json.loads(AVRO), indent=2), "json": json.dumps(json.loads(JSON), indent=2),
                 "protobuf": ORDER_TEXT}
        for format, *how in self.formats(LOOK_UP):
            name = f"look-up-{format}"
            self.exchange_with_id(self.register(name, Schema(texts[format], format.upper())), name, *how)

    def versions(self, name, format):
        """Registers three versions with metadata, and returns their ids."""
        text = {"avro": AVRO, "json": JSON, "protobuf": ORDER_TEXT}[format]
        return [self.register(name, Schema(text, format.upper(), metadata=Metadata(
            None, MetadataProperties({"major": major, "minor": minor}), None))) for major, minor in ("10", "11", "20")]

    def latest_version(self):
        for format, *how in self.formats({**LOOK_UP, "use.latest.version": True}):
            self.exchange_with_id(self.versions(f"latest-{format}", format)[2], f"latest-{format}", *how)

    def latest_with_metadata(self):
        for format, *how in self.formats({**LOOK_UP, "use.latest.with.metadata": {"major": "1"}}):
            self.exchange_with_id(self.versions(f"metadata-{format}", format)[1], f"metadata-{format}", *how)

    def headers(self):
        """GUIDs in headers, in topics that the broker validates."""
        admin = AdminClient({"bootstrap.servers": self.bootstrap})
        topics = [NewTopic(f"{self.prefix}-headers-{name}", 1, config={"confluent.value.schema.validation": "true"})
                  for name in ("avro", "json", "protobuf", "console")]
        for created in admin.create_topics(topics).values():
            created.result(30)
        for format, *how in self.formats(IN_HEADER):
            message = self.exchange(f"headers-{format}", *how)
        [(header, guid)] = message.headers()
        unknown = (header, b"\1" + bytes(16))
        for headers in [], [unknown], [unknown, (header, guid)]:
            error = self.send("headers-protobuf", message.value(), headers)
            assert error and error.code() == KafkaError.INVALID_RECORD, f"{headers}: {error}"
        assert self.send("headers-protobuf", guid + message.value(), []) is None, "a GUID in front was refused"
        self.tool("kafka-avro-console-producer.sh", "--topic", f"{self.prefix}-headers-console",
                  "--property", f"value.schema={AVRO}", "--property",
                  "value.schema.id.serializer=io.confluent.kafka.serializers.schema.id.HeaderSchemaIdSerializer",
                  input=json.dumps(ORDER))
        message, found = self.receive("headers-console", AvroDeserializer(self.client()))
        assert message.headers() and found == ORDER, found
        shown = self.shown("headers-.*", 5)
        assert shown == [ORDER] * 5, shown

    def registry_calls(self):
        """The calls that administrators make."""
        subject = f"{self.prefix}/calls"
        id = self.registry.register_schema(subject, Schema(AVRO, "AVRO"))
        assert self.registry.get_latest_version(subject).schema_id == id
        assert subject in self.registry.get_subjects()
        assert not self.registry.test_compatibility(subject, Schema(AVRO.replace("long", "string"), "AVRO"))
        try:
            self.registry.register_schema(subject, Schema(AVRO.replace("long", "string"), "AVRO"))
            raise AssertionError("an incompatible schema was registered")
        except SchemaRegistryError as e:
            assert e.error_code == 409, e
        self.registry.set_compatibility(subject, "FULL")
        assert self.registry.get_compatibility(subject) == "FULL"
        assert self.registry.delete_subject(subject) == [1]
        assert self.registry.delete_subject(subject, permanent=True) == [1]


uses = Uses(*sys.argv[1:4])
failed = False
for capability, use in {"serializers": uses.serializers, "references": uses.references,
                        "auto.register.schemas=false": uses.without_registering, "use.latest.version": uses.latest_version,
                        "use.latest.with.metadata": uses.latest_with_metadata, "headers": uses.headers,
                        "registry": uses.registry_calls}.items():
    try:
        use()
        print(capability, "ok", flush=True)
    except Exception as e:
        failed = True
        print(capability, "failed:", repr(e).replace("\n", " ")[:500], flush=True)
sys.exit(failed)
