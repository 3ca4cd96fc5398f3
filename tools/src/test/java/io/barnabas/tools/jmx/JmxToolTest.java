package io.barnabas.tools.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tools.Transcripts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The expected lines were printed by Apache Kafka 3.9.2's command for the same objects. */
class JmxToolTest {
    /** The attributes of the objects. */
    public interface Traffic {
        long getCount();

        double getRate();

        String getText();

        /** Cannot be read. */
        long getBroken();
    }

    private static final Traffic TRAFFIC = new Traffic() {
        @Override
        public long getCount() {
            return 5;
        }

        @Override
        public double getRate() {
            return 1.5;
        }

        @Override
        public String getText() {
            return "a,b";
        }

        @Override
        public long getBroken() {
            throw new IllegalStateException("no value");
        }
    };

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private JMXConnectorServer server;

    @BeforeEach
    void start() throws Exception {
        MBeanServer beans = MBeanServerFactory.newMBeanServer();
        for (String name : List.of("one", "two")) {
            beans.registerMBean(new StandardMBean(TRAFFIC, Traffic.class), new ObjectName("k:type=T,name=" + name));
        }
        server = JMXConnectorServerFactory.newJMXConnectorServer(
                new JMXServiceURL("service:jmx:rmi://127.0.0.1"), null, beans);
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    private int run(String... arguments) {
        List<String> all = new ArrayList<>(
                List.of("--jmx-url", server.getAddress().toString(), "--one-time", "--date-format", "yyyy"));
        all.addAll(List.of(arguments));
        return new JmxTool(print(out), print(err)).run(all.toArray(String[]::new));
    }

    private static PrintStream print(ByteArrayOutputStream stream) {
        return new PrintStream(stream, true, StandardCharsets.UTF_8);
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8).replaceAll("\\b20\\d\\d\\b", "YEAR");
    }

    @Test
    void shouldPrintAllAttributesThatCanBeRead() {
        assertEquals(0, run("--object-name", "k:type=T,name=one"));

        assertEquals(
                "\"time\",\"k:type=T,name=one:Count\",\"k:type=T,name=one:Rate\",\"k:type=T,name=one:Text\"\n"
                        + "YEAR,5,1.5,a,b\n",
                printed());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "properties|time=YEAR/k:type=T,name=one:Count=5/k:type=T,name=two:Count=5/",
                "csv|time,\"YEAR\"/k:type=T,name=one:Count,\"5\"/k:type=T,name=two:Count,\"5\"/",
                "tsv|time\tYEAR/k:type=T,name=one:Count\t5/k:type=T,name=two:Count\t5/",
                "unknown|\"time\",\"k:type=T,name=one:Count\",\"k:type=T,name=two:Count\"/YEAR,5,5/",
            })
    void shouldKnowFormats(String format, String expected) {
        assertEquals(0, run("--object-name", "k:type=T,*", "--attributes", "Count", "--report-format", format));

        assertEquals(expected.replace('/', '\n'), printed());
    }

    @Test
    void shouldFailWithoutAnyObject() {
        assertEquals(1, run("--object-name", "k:type=T,name=missing"));

        assertEquals("", printed());
        assertTrue(err.toString(StandardCharsets.UTF_8)
                .endsWith("No matched attributes for the queried objects [k:type=T,name=missing].\n"));
    }

    @Test
    void shouldSayWhyNothingIsPrinted() {
        assertEquals(1, run("--object-name", "k:type=T,name=one", "--attributes", "Count,Nope"));

        assertEquals("", printed());
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("Hint: nothing is printed"));
    }

    static Stream<Transcripts.Case> cases() {
        return Transcripts.of("kafka-jmx");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, JmxTool::new);
    }
}
