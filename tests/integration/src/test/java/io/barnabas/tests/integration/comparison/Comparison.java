package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.Product;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.requests.FetchResponse;

/** Runs the steps of one seed against both brokers until their responses differ. */
final class Comparison implements AutoCloseable {
    /** Matches the names of topics and groups: topic-1, topic-compacted, topic-admin-2, group-3. */
    private static final Pattern NAME = Pattern.compile("\\b(topic|group)(-[a-z]+)?(-\\d+)?\\b");

    /** UNKNOWN_SERVER_ERROR and CORRUPT_MESSAGE. */
    private static final Pattern VAGUE = Pattern.compile("errorCode=(-1|2),");

    /** With {@code -Dcomparison.self=true}, a second Apache broker replaces ours. Then every difference is a false alarm. */
    private static final Product OURS = Boolean.getBoolean("comparison.self") ? Product.APACHE : Product.BARNABAS;

    private static final int MAX_REPEATED_FETCHES = 20;

    private final long seed;
    private final List<String> areas;
    private final Side apache;
    private final Side barnabas;
    private final List<String> steps = new ArrayList<>();

    private Comparison(long seed, List<String> areas, Side apache, Side barnabas) {
        this.seed = seed;
        this.areas = areas;
        this.apache = apache;
        this.barnabas = barnabas;
    }

    static Comparison started(long seed, List<String> areas, Path work) {
        boolean kafka4 = Area.KAFKA_4.containsAll(areas);
        CompletableFuture<Side> apache =
                CompletableFuture.supplyAsync(() -> Side.started(Product.APACHE, kafka4, work.resolve("apache")));
        try {
            Side barnabas = Side.started(OURS, kafka4, work.resolve("barnabas"));
            return new Comparison(seed, areas, apache.join(), barnabas);
        } catch (AssertionError e) {
            // Our broker did not start. Apache's would keep running after the test.
            apache.join().close();
            throw e;
        }
    }

    void play(int count) {
        World world = new World(seed);
        List<Area> chosen = Area.named(areas, world);
        if (!Area.KAFKA_4.containsAll(areas)) {
            world.firstSteps().forEach(this::play);
        }
        while (steps.size() < count) {
            play(world.choices().oneOf(chosen).next());
        }
    }

    private void play(Step step) {
        CompletableFuture<Exchange> theirs = CompletableFuture.supplyAsync(() -> step.play(apache));
        Exchange ours = step.play(barnabas);
        Exchange expected = theirs.join();
        for (int i = 0;
                i < MAX_REPEATED_FETCHES && recordBytes(ours) > 0 && recordBytes(ours) < recordBytes(expected);
                i++) {
            // Our broker may respond with the records that it has read from the disk before, and read the newer ones
            // meanwhile.
            Await.backOff(100);
            ours = step.play(barnabas);
        }
        if (!isAlike(expected.answer(), ours.answer())) {
            throw new AssertionError(report(expected, ours));
        }
        steps.add(expected.request() + "\n      " + expected.answer());
        step.agreed(expected);
    }

    /** The size of the records in the response to a Fetch without a session; 0 for other responses. */
    private static int recordBytes(Exchange exchange) {
        return exchange.response() instanceof FetchResponseData fetched && fetched.sessionId() == 0
                ? fetched.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToInt(FetchResponse::recordsSize)
                        .sum()
                : 0;
    }

    /** If Apache's broker returns an unspecific error or reports a corrupt batch, ours may return another error and a message. */
    private static boolean isAlike(String expected, String ours) {
        return expected.equals(ours)
                || VAGUE.matcher(expected).find() && withoutErrors(expected).equals(withoutErrors(ours));
    }

    private static String withoutErrors(String answer) {
        return answer.replaceAll("errorCode=(?!0,)-?\\d+,", "errorCode=ERROR,")
                .replaceAll("errorMessage=('.*?'|null)", "errorMessage=ANY")
                .replaceAll("logStartOffset=-?\\d+", "logStartOffset=ANY");
    }

    private String report(Exchange expected, Exchange ours) {
        Set<String> names = names(expected.request());
        StringBuilder text =
                new StringBuilder("step " + steps.size() + " of seed " + seed + " is answered differently\n");
        text.append("Steps before it that have to do with ").append(names).append(":\n");
        for (int i = 0; i < steps.size(); i++) {
            Set<String> others = names(steps.get(i));
            if (others.isEmpty() || others.stream().anyMatch(names::contains)) {
                text.append("  ").append(i).append(' ').append(steps.get(i)).append('\n');
            }
        }
        return text.append("The step:\n  ")
                .append(expected.request())
                .append("\n  Apache:   ")
                .append(expected.answer())
                .append("\n  Barnabas: ")
                .append(ours.answer())
                .append("\nAgain: mvn verify -Pcomparison -Dcomparison.seeds=" + seed + " -Dcomparison.areas="
                        + String.join(",", areas) + " -Dcomparison.steps=" + (steps.size() + 1))
                .toString();
    }

    private static Set<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        apache.close();
        barnabas.close();
    }
}
