package io.barnabas.tools.erase;

import static io.barnabas.common.Quantities.count;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.tools.erase.RecordKeys.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains keys that no record has. A spreadsheet or an email often adds spaces or quotes, so it searches for the keys without them. Such a
 * form is only reported, and never erased, because it may be another person's key.
 */
final class UnmatchedKeys {
    /** Also the no-break space and invisible characters, which text that is copied from a page can have. */
    private static final String SPACE = "[\\s\\p{Z}\\p{Cf}]";

    private static final Pattern OUTER_SPACES = Pattern.compile("^" + SPACE + "++|(?<!" + SPACE + ")" + SPACE + "++$");
    private static final Pattern QUOTED = Pattern.compile("[\"'\\p{Pi}\\u201E](.+)[\"'\\p{Pi}\\p{Pf}]");

    private record Form(String without, UnaryOperator<String> change) {}

    private static final List<Form> FORMS = List.of(
            new Form("the spaces around it", UnmatchedKeys::trimmed), new Form("its quotes", UnmatchedKeys::unquoted));

    /** Counts the records of each key. */
    interface Search {
        long[] count(List<byte[]> keys) throws ExecutionException, InterruptedException;
    }

    private UnmatchedKeys() {}

    /**
     * Returns a line for each key. No line contains a key.
     *
     * @param guesses whether to search for other forms of the keys, which must be text then
     */
    static List<String> explain(List<Key> unmatched, boolean guesses, Search search)
            throws ExecutionException, InterruptedException {
        Map<Key, String> matchingForms = new LinkedHashMap<>();
        for (Form form : guesses ? FORMS : List.<Form>of()) {
            Map<String, List<Key>> changed = new LinkedHashMap<>();
            for (Key key : unmatched) {
                String given = new String(key.bytes(), UTF_8);
                String other = form.change().apply(given);
                if (!other.equals(given) && !other.isEmpty() && !matchingForms.containsKey(key)) {
                    changed.computeIfAbsent(other, text -> new ArrayList<>()).add(key);
                }
            }
            List<String> texts = List.copyOf(changed.keySet());
            long[] records = texts.isEmpty()
                    ? new long[0]
                    : search.count(
                            texts.stream().map(text -> text.getBytes(UTF_8)).toList());
            for (int i = 0; i < records.length; i++) {
                if (records[i] > 0) {
                    String note = "Without " + form.without() + ", it would match " + count(records[i], "record") + ".";
                    changed.get(texts.get(i)).forEach(key -> matchingForms.put(key, note));
                }
            }
        }
        return unmatched.stream()
                .map(key -> (key.place() + ": no record has this key. " + matchingForms.getOrDefault(key, "")).strip())
                .toList();
    }

    private static String trimmed(String key) {
        return OUTER_SPACES.matcher(key).replaceAll("");
    }

    /** Returns the key as it is if it has no quotes. A CSV file doubles the quotes within a quoted cell. */
    private static String unquoted(String key) {
        Matcher quoted = QUOTED.matcher(trimmed(key));
        return quoted.matches() ? trimmed(quoted.group(1).replace("\"\"", "\"")) : key;
    }
}
