package io.barnabas.tools;

import java.text.BreakIterator;

/** Justifies text, because some of Apache's commands print their errors in that form. */
public final class JustifiedText {
    private static final int WIDTH = 75;

    private JustifiedText() {}

    /** Breaks the text into lines of at most 75 characters where possible. The last line has no line break. */
    public static String of(String text) {
        BreakIterator breaks = BreakIterator.getLineInstance();
        breaks.setText(text);
        StringBuilder lines = new StringBuilder();
        StringBuilder line = new StringBuilder();
        int start = breaks.first();
        for (int end = breaks.next(); end != BreakIterator.DONE; end = breaks.next()) {
            String piece = text.substring(start, end);
            // The line break after the last line counts as one character.
            int width = piece.length() + (end == text.length() ? 1 : 0);
            if (line.length() + width > WIDTH) {
                lines.append(widened(line.toString().strip())).append('\n');
                line.setLength(0);
            }
            line.append(piece);
            start = end;
        }
        return lines.append(line).toString();
    }

    /** Pads the line to its full width by widening the gaps. Leftover spaces go into the middle gaps. */
    private static String widened(String line) {
        int gaps = 0;
        for (int i = 1; i < line.length(); i++) {
            if (line.charAt(i) == ' ' && line.charAt(i - 1) != ' ') {
                gaps++;
            }
        }
        if (gaps == 0) {
            return line;
        }
        int missing = WIDTH - line.length();
        int odd = missing % gaps;
        int firstOdd = (gaps - odd + 1) / 2;
        StringBuilder wide = new StringBuilder(WIDTH);
        int gap = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == ' ' && line.charAt(i - 1) != ' ') {
                boolean takesOdd = gap >= firstOdd && gap < firstOdd + odd;
                wide.append(" ".repeat(missing / gaps + (takesOdd ? 1 : 0)));
                gap++;
            }
            wide.append(c);
        }
        return wide.toString();
    }
}
