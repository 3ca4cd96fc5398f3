"""The serializers of confluent-kafka: what they write with schemas in the registry, they can read."""

import sys

from confluent_kafka import Consumer, Producer
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

AVRO = '{"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}, {"name": "item", "type": "string"}]}'
JSON = ('{"$schema": "http://json-schema.org/draft-07/schema#", "title": "Order", "type": "object",'
        ' "properties": {"id": {"type": "integer"}, "item": {"type": "string"}}, "required": ["id"]}')
ORDER = {"id": 7, "item": "pen"}


def order_class():
    """What protoc would generate for a message with the same fields."""
    file = descriptor_pb2.FileDescriptorProto(name="order.proto", package="shop", syntax="proto3")
    message = file.message_type.add(name="Order")
    types = descriptor_pb2.FieldDescriptorProto
    message.field.add(name="id", number=1, type=types.TYPE_INT64, label=types.LABEL_OPTIONAL, json_name="id")
    message.field.add(name="item", number=2, type=types.TYPE_STRING, label=types.LABEL_OPTIONAL, json_name="item")
    pool = descriptor_pool.Default()
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))


class Uses:
    def __init__(self, bootstrap, url, prefix):
        self.bootstrap, self.prefix = bootstrap, prefix
        self.registry = SchemaRegistryClient({"url": url})
        # With the client of the serializers, deserializers would find each schema in its cache.
        self.reader = SchemaRegistryClient({"url": url})

    def exchange(self, name, value, serializer, deserializer):
        """Sends a record through a topic."""
        topic = f"{self.prefix}-{name}"
        context = SerializationContext(topic, MessageField.VALUE)
        producer = Producer({"bootstrap.servers": self.bootstrap})
        producer.produce(topic, serializer(value, context))
        assert producer.flush(30) == 0, "the record was not sent"
        consumer = Consumer({"bootstrap.servers": self.bootstrap, "group.id": topic, "auto.offset.reset": "earliest"})
        consumer.subscribe([topic])
        message = consumer.poll(30)
        assert message is not None and not message.error(), message and message.error()
        found = deserializer(message.value(), context)
        consumer.close()
        assert found == value, f"expected {value}, found {found}"

    def avro(self):
        self.exchange("avro", ORDER, AvroSerializer(self.registry, AVRO), AvroDeserializer(self.reader))

    def json(self):
        self.exchange("json", ORDER, JSONSerializer(JSON, self.registry),
                      JSONDeserializer(None, schema_registry_client=self.reader))

    def protobuf(self):
        order = order_class()
        self.exchange("protobuf", order(**ORDER),
                      ProtobufSerializer(order, self.registry, {"use.deprecated.format": False}),
                      ProtobufDeserializer(order, {"use.deprecated.format": False}, self.reader))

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
for capability, use in {"avro": uses.avro, "json": uses.json, "protobuf": uses.protobuf,
                        "registry": uses.registry_calls}.items():
    try:
        use()
        print(capability, "ok", flush=True)
    except Exception as e:
        failed = True
        print(capability, "failed:", repr(e).replace("\n", " ")[:500], flush=True)
sys.exit(failed)
