package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import io.barnabas.cli.BaseCommand;
import io.barnabas.cli.UsesCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

class ClusterOptionsTest {
    @Test
    void shouldLetEveryCommandNameItsClusterInTheSameWay() throws ReflectiveOperationException {
        List<String> faults = new ArrayList<>();
        int checked = 0;
        for (JavaClass type : ProductClasses.ALL) {
            if (!type.isAnnotatedWith(Command.class) || !type.isAssignableTo(BaseCommand.class)) {
                continue;
            }
            Set<String> words = words(CommandsReference.model(type.reflect()));
            UsesCluster use = type.reflect().getAnnotation(UsesCluster.class);
            if (use != null) {
                checked++;
                Stream.of(use.changedBy(), use.notFor(), new String[] {"--bootstrap-server", "--command-config"})
                        .flatMap(Stream::of)
                        .filter(word -> !word.equals(UsesCluster.ALWAYS) && !words.contains(word))
                        .forEach(word -> faults.add(type.getSimpleName() + " has no " + word));
            } else if (words.contains("--bootstrap-server")) {
                faults.add(type.getSimpleName() + " lacks @UsesCluster");
            }
        }

        assertEquals(List.of(), faults);
        assertTrue(checked > 30, "the commands were found: " + checked);
    }

    /** The options and subcommands. */
    private static Set<String> words(CommandSpec command) {
        Set<String> words = new HashSet<>(command.optionsMap().keySet());
        words.addAll(command.subcommands().keySet());
        command.subcommands().values().forEach(subcommand -> words.addAll(words(subcommand.getCommandSpec())));
        return words;
    }
}
