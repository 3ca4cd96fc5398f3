package io.barnabas.tools.console;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Names a console command after its Avro script if the option selects Avro, so that a usage error shows the Avro example. */
final class AvroScriptName implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        if (!args.isEmpty() && args.peek().startsWith("io.confluent.kafka.formatter.Avro")) {
            command.name(command.name().replaceFirst("kafka-console-(?!share)", "kafka-avro-console-"));
        }
        return false;
    }
}
