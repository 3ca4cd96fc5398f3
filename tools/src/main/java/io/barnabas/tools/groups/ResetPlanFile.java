package io.barnabas.tools.groups;

import io.barnabas.cli.UsageException;
import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.common.TopicPartition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The offsets of groups as comma-separated values: {@code topic,partition,offset} for one group, with the group in front for
 * several. {@code --export} writes this format, and {@code --from-file} reads it.
 */
final class ResetPlanFile {
    private static final String INVALID = "com.fasterxml.jackson.databind.exc.InvalidFormatException: ";
    private static final String MISMATCHED = "com.fasterxml.jackson.databind.exc.MismatchedInputException: ";

    /** As in Apache's command, longer words are always quoted. Shorter ones are quoted only if necessary. */
    private static final int MAX_UNQUOTED = 24;

    private static final int COLUMNS = 3;

    private ResetPlanFile() {}

    /** Offsets to put into a file, with a line end behind each line. */
    static String write(Map<String, Map<TopicPartition, Long>> plans, boolean oneGroup) {
        StringBuilder text = new StringBuilder();
        plans.forEach((group, plan) -> plan.forEach((partition, offset) -> {
            if (!oneGroup) {
                text.append(quoted(group)).append(',');
            }
            text.append(quoted(partition.topic())).append(',').append(partition.partition());
            text.append(',').append(offset).append('\n');
        }));
        return text.toString();
    }

    private static String quoted(String word) {
        boolean plain = word.length() <= MAX_UNQUOTED;
        for (int i = 0; plain && i < word.length(); i++) {
            char c = word.charAt(i);
            plain = c != ',' && c != '"' && c > ' ';
        }
        return plain ? word : '"' + word.replace("\"", "\"\"") + '"';
    }

    /**
     * The offsets in a file, by group.
     *
     * @param groups the groups of the command line; a file of three columns is for the one there
     * @throws GroupCommandException when the file cannot be read or understood
     */
    static Map<String, Map<TopicPartition, Long>> read(String file, List<String> groups) {
        Map<Integer, List<String>> rows = rows(file);
        boolean oneGroup = groups.size() == 1 && rows.values().iterator().next().size() <= COLUMNS;
        return plans(file, rows, oneGroup ? groups.get(0) : null);
    }

    /** The offsets in a file without a column for the group. */
    static Map<TopicPartition, Long> read(String file) {
        return plans(file, rows(file), "").get("");
    }

    /** @param group the group of all rows, or null if they name theirs */
    private static Map<String, Map<TopicPartition, Long>> plans(
            String file, Map<Integer, List<String>> rows, String group) {
        Map<String, Map<TopicPartition, Long>> plans = new TreeMap<>();
        rows.forEach((line, fields) -> {
            String place = "line " + line + " of " + file;
            String hint = place + " should be " + (group == null ? "group," : "") + "topic,partition,offset.";
            int first = group == null ? 1 : 0;
            if (fields.size() != first + COLUMNS) {
                throw GroupCommandException.of(
                        MISMATCHED + "Expected " + (first + COLUMNS) + " values, found " + fields.size(), null, hint);
            }
            TopicPartition partition =
                    new TopicPartition(fields.get(first).strip(), (int) number(fields.get(first + 1), "int", hint));
            long offset = number(fields.get(first + 2), "long", hint);
            if (offset < 0) {
                throw new UsageException("Invalid negative offset", hint);
            }
            Long earlier = plans.computeIfAbsent(group == null ? fields.get(0) : group, name -> new TreeMap<>())
                    .put(partition, offset);
            if (earlier != null && earlier != offset) {
                throw new UsageException(
                        "Two offsets for partition " + partition,
                        place + " has " + offset + ", and an earlier line has " + earlier + ".");
            }
        });
        return plans;
    }

    /** The values of each line by its number, at least one line. Empty lines are left out, also those that a spreadsheet writes as commas. */
    private static Map<Integer, List<String>> rows(String file) {
        List<String> lines;
        try {
            lines = TextFiles.read(Path.of(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (InvalidTextException e) {
            throw GroupCommandException.of("java.io.IOException: Unable to read file " + e.getMessage(), null, null);
        } catch (IOException e) {
            throw GroupCommandException.of(
                    "java.io.IOException: Unable to read file " + file,
                    null,
                    "--from-file names the file that --export wrote; check its name and rights.");
        }
        Map<Integer, List<String>> rows = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            List<String> fields = fields(lines.get(i));
            if (!fields.stream().allMatch(String::isBlank)) {
                rows.put(i + 1, fields);
            }
        }
        if (rows.isEmpty()) {
            throw GroupCommandException.of(
                    MISMATCHED + "No content to map due to end-of-input", null, "the file " + file + " is empty.");
        }
        return rows;
    }

    private static long number(String word, String type, String hint) {
        String trimmed = word.trim();
        try {
            return type.equals("int") ? Integer.parseInt(trimmed) : Long.parseLong(trimmed);
        } catch (NumberFormatException e) {
            throw GroupCommandException.of(
                    INVALID + "Cannot deserialize value of type `" + type + "` from String \"" + word
                            + "\": not a valid `" + type + "` value",
                    null,
                    hint);
        }
    }

    /** The values of a line, which may be quoted; a quote inside quotes is doubled. */
    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean quoting = false;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quoting && c == '"' && i + 1 < line.length() && line.charAt(i + 1) == '"') {
                field.append(c);
                i++;
            } else if (c == '"') {
                quoting = !quoting;
            } else if (c == ',' && !quoting) {
                fields.add(field.toString());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString());
        return fields;
    }
}
