package io.barnabas.coordination.controller;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.metadata.ReplicaAssignment;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.Test;

class ControllerLoggerTest {
    @Test
    void shouldWarnOnlyOfTheRefusedReassignmentsOfTheZnode() {
        // Given: both leave the znode, but one is a new order that takes effect at once
        TopicPartition reordered = new TopicPartition("t", 0);
        TopicPartition refused = new TopicPartition("t", 1);
        var event = new ControllerEvent.LegacyReassignments(Map.of(reordered, List.of(2, 1), refused, List.of(3)));
        List<ControllerRecord> records = List.of(
                new ControllerRecord.AssignmentChanged("t", Map.of(0, ReplicaAssignment.of(List.of(2, 1)))),
                new ControllerRecord.LegacyReassignmentsDropped(Set.of(reordered, refused)));
        StringWriter lines = new StringWriter();
        WriterAppender appender = new WriterAppender(new SimpleLayout(), lines);
        Logger log = Logger.getLogger("kafka.controller.KafkaController");
        Level level = log.getLevel();
        log.setLevel(Level.WARN);
        log.addAppender(appender);

        // When
        try {
            ControllerLogger.onRefusedReassignments(1, event, records);
        } finally {
            log.removeAppender(appender);
            log.setLevel(level);
        }

        // Then
        assertTrue(lines.toString().contains("Refused the reassignments of [t-1]"), lines.toString());
    }
}
