package io.barnabas.tests.conformance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The results that a client program reported.
 *
 * @param program the client program
 * @param answers by capability: {@code ok} with or without a remark, {@code failed: why} or {@code skipped: why}
 * @param failure the reason why the whole run is invalid, such as a bad exit code or a time-out, or empty
 * @param transcript its complete output
 * @param seconds how long it took
 */
record Outcome(Program program, Map<String, String> answers, String failure, String transcript, long seconds) {

    static Outcome missing(Program program) {
        return new Outcome(program, Map.of(), "", "", 0);
    }

    boolean good() {
        return failure.isEmpty() && answers.values().stream().noneMatch(answer -> answer.startsWith("failed"));
    }

    /** Extracts the result of each capability from the output of a program. */
    static Map<String, String> answersIn(Iterable<String> lines, List<String> capabilities) {
        Map<String, String> answers = new LinkedHashMap<>();
        capabilities.forEach(capability -> answers.put(capability, "failed: not a word"));
        for (String line : lines) {
            int end = line.indexOf(' ');
            if (end > 0 && answers.containsKey(line.substring(0, end))) {
                answers.put(line.substring(0, end), line.substring(end + 1));
            }
        }
        return answers;
    }
}
