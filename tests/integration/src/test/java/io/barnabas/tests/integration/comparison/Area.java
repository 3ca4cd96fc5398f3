package io.barnabas.tests.integration.comparison;

import java.util.List;

/** Generates random steps for one part of the protocol. */
interface Area {
    String KAFKA_3 = "produce,log,compaction,groups,admin,broker";
    /** The areas that are compared with Apache Kafka 4, in a run of their own. */
    List<String> KAFKA_4 = List.of("consumer-groups", "share-groups");

    String ALL = KAFKA_3 + "," + String.join(",", KAFKA_4);

    Step next();

    static List<Area> named(List<String> names, World world) {
        return names.stream().map(name -> named(name, world)).toList();
    }

    private static Area named(String name, World world) {
        return switch (name) {
            case "produce" -> new ProduceArea(world);
            case "log" -> new LogArea(world);
            case "compaction" -> new CompactionArea(world);
            case "groups" -> new GroupArea(world);
            case "admin" -> new AdminArea(world);
            case "broker" -> new BrokerArea(world);
            case "consumer-groups" -> Script.area(world, ConsumerGroupScript::new);
            case "share-groups" -> Script.area(world, ShareGroupScript::new);
            default -> throw new IllegalArgumentException("no area " + name + "; there are " + ALL);
        };
    }
}
