package io.barnabas.cli;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the word that the user probably meant, for "did you mean". */
public final class Spelling {
    /** The allowed distance grows with the length of the word, because all two-letter words are similar. */
    private static final int LETTERS_PER_EDIT = 3;

    private static final int MAX_EDITS = 2;

    private Spelling() {}

    /** Returns the known word that is nearest to {@code word} without being equal to it, or null if none is near. */
    public static String nearest(String word, Collection<String> known) {
        String nearest = null;
        int least = Math.min(MAX_EDITS, word.length() / LETTERS_PER_EDIT) + 1;
        for (String each : known) {
            int edits = Math.abs(word.length() - each.length()) < least ? distance(word, each) : least;
            if (edits > 0 && edits < least) {
                least = edits;
                nearest = each;
            }
        }
        return nearest;
    }

    /** Returns "did you mean localhost:PORT?" if the text has a {@code host:port} with a similar host, and otherwise null. */
    public static String localhost(String text) {
        Matcher server = Pattern.compile("([\\w.-]+)(:\\d+)").matcher(text);
        while (server.find()) {
            if (nearest(server.group(1), List.of("localhost")) != null) {
                return "did you mean localhost" + server.group(2) + "?";
            }
        }
        return null;
    }

    /** The number of insertions, deletions, changes and adjacent swaps between two words (Damerau-Levenshtein distance). */
    static int distance(String one, String other) {
        int[][] least = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                least[i][j] = i == 0 || j == 0 ? i + j : distance(least, one, i, other, j);
            }
        }
        return least[one.length()][other.length()];
    }

    private static int distance(int[][] least, String one, int i, String other, int j) {
        boolean same = one.charAt(i - 1) == other.charAt(j - 1);
        int fewest = Math.min(least[i - 1][j - 1] + (same ? 0 : 1), 1 + Math.min(least[i - 1][j], least[i][j - 1]));
        boolean swapped =
                i > 1 && j > 1 && one.charAt(i - 1) == other.charAt(j - 2) && one.charAt(i - 2) == other.charAt(j - 1);
        return swapped ? Math.min(fewest, least[i - 2][j - 2] + 1) : fewest;
    }
}
