package io.barnabas.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.clients.admin.MemberAssignment;
import io.barnabas.common.TopicPartition;
import io.barnabas.tools.Transcripts;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the command lines for Kafka 4's groups that need no broker. */
class Kafka4CommandsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --list --delete | Option "[list]" can't be used with option "[delete]"
            --describe | Option [describe] takes one of these options: [all-groups], [group]
            --describe --group g --members --state | Option "[members]" can't be used with option "[state]"
            --list --state busy | Invalid state list 'busy'. Valid states are: Stable, Dead, Empty
            --delete --group g --dry-run | --dry-run can only be used with --reset-offsets
            --delete --group g --topic t | --topic can only be used with --reset-offsets or --delete-offsets
            --reset-offsets --group g --topic t --to-latest | One of --dry-run, --execute is required
            --reset-offsets --all-groups --topic t --to-latest --execute | Missing required argument "[group]"
            --delete-offsets --group g --topic t:0 | Option [delete-offsets] takes whole topics, without partitions
            --export-offsets --group g | Missing required argument "[to-group]"
            --export-offsets --group g --to-group g | --to-group must differ from --group
            --export-offsets --group g --to-group c --dry-run | --dry-run can only be used with --reset-offsets
            """)
    void shouldRefuseAMistakeAboutShareGroups(String arguments, String message) {
        Transcripts.check(mistake("kafka-share-groups", arguments, message), ShareGroupCommand::new);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            --share | Missing required argument "[list]"
            --list --share --consumer | Option "[consumer]" can't be used with option "[share]"
            --list --group-type queue | Invalid group type 'queue'. Valid types are: classic, consumer, share
            """)
    void shouldRefuseAMistakeInAListing(String arguments, String message) {
        Transcripts.check(mistake("kafka-groups", arguments, message), GroupsCommand::new);
    }

    private static Transcripts.Case mistake(String tool, String arguments, String message) {
        return new Transcripts.Case(tool, "--bootstrap-server localhost:1 " + arguments, "", "", 1, message);
    }

    @ParameterizedTest
    @CsvSource({"orders-.*, valid., 0", "(a)\\1, invalid: invalid escape sequence., 1"})
    void shouldValidateAnExpressionWithoutABroker(String regex, String verdict, int exitCode) {
        String out = "The regular expression `" + regex + "` is " + verdict + "\n";
        Transcripts.check(
                new Transcripts.Case("kafka-consumer-groups", "--validate-regex " + regex, out, "", exitCode, null),
                ConsumerGroupCommand::new);
    }

    @Test
    void shouldSortAnAssignmentByTopicAndNumber() {
        Set<TopicPartition> partitions =
                Set.of(new TopicPartition("b", 10), new TopicPartition("b", 2), new TopicPartition("a", 0));
        assertEquals("a:0;b:2,10", GroupTables.text(new MemberAssignment(partitions)));
        assertEquals("-", GroupTables.text(new MemberAssignment(Set.of())));
    }
}
