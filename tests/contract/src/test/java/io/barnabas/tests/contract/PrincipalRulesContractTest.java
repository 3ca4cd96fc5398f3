package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.security.kerberos.KerberosNames;
import io.barnabas.server.security.listener.CertificateNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated rules give generated names the same principals as in Apache Kafka, and refuse the same rules and names. */
@Tag("slow")
class PrincipalRulesContractTest {
    private static final int CASES = 30_000;
    private static final String REALM = "OURS";
    private static final String INVALID = "<the rules are invalid>";
    private static final String REFUSED = "<the name is refused>";

    private final Random random = new Random(1);
    private final Set<String> outcomes = new HashSet<>();

    private interface ApacheRules {
        String apply(String name) throws IOException;
    }

    @Test
    void shouldMapKerberosPrincipalsAsApacheDoes() {
        for (int i = 0; i < CASES; i++) {
            List<String> rules = several(this::kerberosRule);
            String name = any("alice", "Admin", "App.x", "a$1", "a\\", "")
                    + any("", "", "/host", "/Host.x", "/", "/a/b")
                    + any("@OURS", "@OURS", "@OURS", "@OTHER", "@ours", "@", "@OURS@OURS", "");

            compare(rules, name, () -> new KerberosNames(rules, REALM), () -> {
                KerberosShortNamer namer = KerberosShortNamer.fromUnparsedRules(REALM, rules);
                return principal -> namer.shortName(KerberosName.parse(principal));
            });
        }
        assertVariedOutcomes();
    }

    private String kerberosRule() {
        if (random.nextInt(5) == 0) {
            return damaged("DEFAULT");
        }
        String substitution = "s/" + any("@OURS", "@.*", "a", "(.)(.)", "App\\.(.*)", "^", "") + "/"
                + any("", "", "x", "$1", "$2$1", "$0", "$3", "@", "\\$") + "/" + any("", "g");
        return damaged("RULE:[" + any("1", "1", "2", "2", "0", "3") + ":"
                + any("$1", "$1", "$1@$0", "$1@$0", "$1/$2", "$2$1", "x$0", "$01", "$10", "$3", "$", "") + "]"
                + any("", "", "(.*)", "(.*@OURS)", "(a.*)", "(App\\..*)", "()")
                + any("", substitution, substitution)
                + any("", "", "/", "/L", "/U", "L", "U"));
    }

    @Test
    void shouldMapCertificatesAsApacheDoes() {
        for (int i = 0; i < CASES; i++) {
            String rules =
                    any("", "", " ", ",") + String.join(any(",", ", ", " ,\n", ",,"), several(this::certificateRule));
            String name =
                    any("CN=Duke", "CN=a\\,b", "CN=a/b", "cn=$1", "CN=", "") + any("", ",OU=Users", ",OU=x,O=Org");

            compare(rules, name, () -> new CertificateNames(rules), () -> SslPrincipalMapper.fromRules(rules)::getName);
        }
        assertVariedOutcomes();
    }

    private String certificateRule() {
        if (random.nextInt(5) == 0) {
            return damaged(any("DEFAULT", "DEFAULT", ""));
        }
        List<String> parts = several(
                () -> any("$1", "$1", "$2", "$0", "$3", "$12", "$21", "$01", "@", "x", ",", "\\/", "\\$", "\\\\", ""));
        return damaged("RULE:"
                + any("^CN=(.*?),OU=(.*?)$", "^CN=([^,]*).*$", "(.*)", ".*", "CN=.*", "CN=(a\\/b|.+?)(,.*)?", "")
                + "/" + String.join("", parts) + "/" + any("", "", "L", "U"));
    }

    private void compare(
            Object rules, String name, Supplier<UnaryOperator<String>> ours, Supplier<ApacheRules> apaches) {
        String expected = apacheOutcome(apaches, name);
        assertEquals(expected, outcome(ours, name), () -> "rules " + rules + ", name " + name);
        outcomes.add(expected);
    }

    private static String apacheOutcome(Supplier<ApacheRules> parser, String name) {
        ApacheRules rules = null;
        try {
            rules = parser.get();
            return rules.apply(name);
        } catch (IOException | RuntimeException e) {
            return rules == null ? INVALID : REFUSED;
        }
    }

    /** The broker expects only these exceptions. */
    private static String outcome(Supplier<UnaryOperator<String>> parser, String name) {
        try {
            return parser.get().apply(name);
        } catch (ConfigException e) {
            return INVALID;
        } catch (IllegalArgumentException e) {
            return REFUSED;
        }
    }

    private void assertVariedOutcomes() {
        assertTrue(outcomes.containsAll(Set.of(INVALID, REFUSED)) && outcomes.size() > 100, outcomes::toString);
    }

    /** Sometimes replaces, adds or removes one character. */
    private String damaged(String rule) {
        if (rule.isEmpty() || random.nextInt(8) > 0) {
            return rule;
        }
        int at = random.nextInt(rule.length());
        return rule.substring(0, at)
                + any("", "/", "\\", "$", "(", "]", ",", "L", "9")
                + rule.substring(at + random.nextInt(2));
    }

    private List<String> several(Supplier<String> part) {
        List<String> parts = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            parts.add(part.get());
        }
        return parts;
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
