package io.barnabas.console.action;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers with units, as the pages write them: {@code 1,000}, {@code 1.5 MB}, {@code 7d}, {@code 1 day 12 hours}. */
final class Amounts {
    /** The units are case-sensitive, because Mb would be bits, and 7M could be months. */
    static final Map<String, Long> BYTES = units(Map.of(
            ",B,byte,bytes", 1L,
            "k,K,kB,KB,kb", 1_000L,
            "M,MB,mb", 1_000_000L,
            "G,GB,gb", 1_000_000_000L,
            "T,TB,tb", 1_000_000_000_000L,
            "KiB", 1L << 10,
            "MiB", 1L << 20,
            "GiB", 1L << 30,
            "TiB", 1L << 40));

    private static final Map<String, Long> MILLISECONDS = units(Map.of(
            ",ms", 1L,
            "s,second,seconds", 1_000L,
            "m,min,minute,minutes", 60_000L,
            "h,hour,hours", 3_600_000L,
            "d,day,days", 86_400_000L,
            "w,week,weeks", 604_800_000L));

    /** A number ends before a further digit, comma or point, so that 1,5 is not read as two numbers. */
    private static final Pattern TERM = Pattern.compile(
            "((?:[0-9]{1,3}(?:,[0-9]{3}){1,6}|[0-9]{1,19})(?:\\.[0-9]{1,9})?)(?![0-9,.])\\h*([A-Za-z%]*)\\h*");

    private static final Pattern UNLIMITED = Pattern.compile("for ?ever|no limit");

    private Amounts() {}

    private static Map<String, Long> units(Map<String, Long> bySpellings) {
        Map<String, Long> units = new HashMap<>();
        bySpellings.forEach(
                (spellings, factor) -> List.of(spellings.split(",", -1)).forEach(each -> units.put(each, factor)));
        return Map.copyOf(units);
    }

    /**
     * Returns the sum of a text's terms, or nothing if the text is no amount in these units.
     *
     * @param units the factor of each unit. The empty unit applies to a number that stands alone
     */
    static Optional<BigDecimal> parse(String text, Map<String, Long> units) {
        BigDecimal sum = BigDecimal.ZERO;
        Matcher term = TERM.matcher(text);
        int from = 0;
        do {
            if (!term.region(from, text.length()).lookingAt()
                    || !units.containsKey(term.group(2))
                    || (term.group(2).isEmpty() && !term.group().equals(text))) {
                return Optional.empty();
            }
            sum = sum.add(new BigDecimal(term.group(1).replace(",", ""))
                    .multiply(BigDecimal.valueOf(units.get(term.group(2)))));
            from = term.end();
        } while (from < text.length());
        return Optional.of(sum);
    }

    /** Converts the value of a topic's setting to milliseconds or bytes. Other values are left to the broker's checks. */
    static String ofSetting(String name, String value) {
        boolean isTime = name.endsWith(".ms");
        if ((!isTime && !name.endsWith(".bytes")) || value.matches("|[-+]?[0-9]+")) {
            return value;
        } else if (name.startsWith("retention.") && UNLIMITED.matcher(value).matches()) {
            return "-1";
        }
        return parse(value, isTime ? MILLISECONDS : BYTES)
                .map(amount -> amount.setScale(0, RoundingMode.HALF_UP).toPlainString())
                .orElseThrow(
                        () -> new ActionException("\"" + value + "\" is not a possible value of " + name + ". Enter "
                                + (isTime
                                        ? "milliseconds, or a time such as 30 s, 15 min, 12 h or 7 days."
                                        : "bytes, or a size such as 500 kB, 10 MB or 1 GiB.")));
    }
}
