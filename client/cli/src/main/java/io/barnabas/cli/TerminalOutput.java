package io.barnabas.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.Map;

/**
 * Standard output or error when it is a terminal. It shows control characters as their codes, except for tabs and line breaks.
 *
 * <p>Any client can choose the name of a group or its own id, and a terminal obeys the escape sequences in such a name: they can hide
 * lines, or write to the clipboard. Because this class replaces {@code System.out} and {@code System.err}, it covers everything that a
 * command prints or logs. A command's own sequences go through {@link #control} or {@link Color}.
 */
public final class TerminalOutput extends PrintStream {
    /** In UTF-8, the control characters U+0080 to U+009F are this byte and then their code. */
    private static final int C1_LEAD = 0xc2;

    private final PrintStream terminal;
    private final boolean hasColors;
    private final boolean isUtf8;
    private final boolean isLatin;
    private boolean holdsLead;

    /**
     * @param charset the encoding of the terminal
     * @param environment the variables that decide on colours
     */
    public TerminalOutput(PrintStream terminal, Charset charset, Map<String, String> environment) {
        super(terminal, true, charset);
        this.terminal = terminal;
        // The console of Windows has no TERM, and may print the sequences as text.
        this.hasColors = environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "dumb").equals("dumb");
        // Without a locale Java assumes ASCII, but some commands copy stored UTF-8 to the terminal.
        this.isUtf8 = charset.equals(UTF_8) || charset.equals(US_ASCII);
        this.isLatin = charset.name().startsWith("ISO-8859");
    }

    /** Replaces those of {@code System.out} and {@code System.err} that are terminals. */
    static void install() {
        if (StandardStream.OUT.isTerminal()) {
            System.setOut(new TerminalOutput(System.out, charset("stdout.encoding"), System.getenv()));
        }
        if (StandardStream.ERR.isTerminal()) {
            System.setErr(new TerminalOutput(System.err, charset("stderr.encoding"), System.getenv()));
        }
    }

    /** Java 17 has no {@code PrintStream.charset()}, and has the prefix {@code sun.} before the property. */
    private static Charset charset(String property) {
        String name = System.getProperty(property, System.getProperty("sun." + property));
        return name != null && Charset.isSupported(name) ? Charset.forName(name) : Charset.defaultCharset();
    }

    /** Whether a person reads the stream, and not a program. */
    public static boolean isTerminal(PrintStream stream) {
        return stream instanceof TerminalOutput;
    }

    static boolean hasColors(PrintStream stream) {
        return stream instanceof TerminalOutput output && output.hasColors;
    }

    /** Prints control characters that the terminal shall obey. They must not come from a user. */
    public static void control(PrintStream stream, String sequence) {
        (stream instanceof TerminalOutput output ? output.terminal : stream).print(sequence);
    }

    @Override
    public void write(int octet) {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        ByteArrayOutputStream shown = new ByteArrayOutputStream(length);
        for (int i = offset, end = offset + length; i < end; i++) {
            int octet = bytes[i] & 0xff;
            boolean isC1 = octet >= 0x80 && octet < 0xa0 && (holdsLead || isLatin);
            if (holdsLead && !isC1) {
                shown.write(C1_LEAD);
            }
            holdsLead = isUtf8 && octet == C1_LEAD;
            boolean isLayout = octet == '\t' || octet == '\n' || (octet == '\r' && i + 1 < end && bytes[i + 1] == '\n');
            if (isC1 || octet == 0x7f || (octet < ' ' && !isLayout)) {
                shown.writeBytes(("\\u00" + HexFormat.of().toHexDigits(bytes[i])).getBytes(US_ASCII));
            } else if (!holdsLead) {
                shown.write(octet);
            }
        }
        super.write(shown.toByteArray(), 0, shown.size());
    }
}
