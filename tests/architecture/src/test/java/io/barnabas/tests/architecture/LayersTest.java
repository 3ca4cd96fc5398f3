package io.barnabas.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the compiled classes against the package rules of {@code docs/internals/architecture.md}. */
@Tag("slow")
class LayersTest {
    /** These packages must give the same answer for the same inputs, so that a cluster can run under a seed. */
    private static final String[] DETERMINISTIC = {
        "io.barnabas.common.fetch..",
        "io.barnabas.common.message..",
        "io.barnabas.common.protocol..",
        "io.barnabas.common.record..",
        "io.barnabas.acl..",
        "io.barnabas.metadata..",
        "io.barnabas.diagnosis..",
        "io.barnabas.controller..",
        "io.barnabas.balancer..",
        "io.barnabas.feature.*.rules..",
        "io.barnabas.partition..",
        "io.barnabas.coordinator..",
        "io.barnabas.storage.compaction..",
    };

    /** The module server/plugins. Yammer's metrics can be extended only in their own package. */
    private static final String[] ADAPTERS = {"io.barnabas.plugins..", "com.yammer.."};

    /** The main method and the wiring, without the subpackages. */
    private static final String WIRING = "io.barnabas.server";

    private static final String FEATURES = "io.barnabas.feature..";
    private static final String RULES = "io.barnabas.feature.*.rules..";

    private final JavaClasses product = ProductClasses.ALL;

    @Test
    void shouldKeepZooKeeperInOnePackage() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.barnabas.coordination.zookeeper..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.zookeeper..", "org.apache.curator..")
                .check(product);
    }

    @Test
    void shouldReachZooKeeperOnlyThroughCurator() {
        String factory = "io.barnabas.coordination.zookeeper.ResumingZooKeeperFactory";
        noClasses()
                .that()
                .haveNameNotMatching(factory + ".*|.*\\.(ZooKeeperShell|MultiRead)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .areAssignableTo("org.apache.zookeeper.ZooKeeper")
                .orShould()
                .callMethodWhere(target(name("getZooKeeper")))
                .check(product);
        // Curator's transactions cannot read.
        noClasses()
                .that()
                .haveSimpleName("MultiRead")
                .should()
                .accessTargetWhere(
                        targetOwner(name("org.apache.zookeeper.ZooKeeper")).and(not(target(name("multi")))))
                .check(product);
        // What Curator lacks. None of these methods sends a request.
        noClasses()
                .that()
                .haveNameMatching(factory + ".*")
                .should()
                .accessTargetWhere(targetOwner(name("org.apache.zookeeper.ZooKeeper"))
                        .and(not(target(nameMatching("<init>|getSession(Id|Passwd|Timeout)|getState|getTestable")))))
                .check(product);
    }

    @Test
    void shouldMakeEveryCommandAPicocliCommand() {
        classes()
                .that()
                .containAnyMethodsThat(name("main"))
                .and()
                .resideInAnyPackage("io.barnabas.tools..", "io.barnabas.sql..", "io.barnabas.development..")
                .and()
                .resideOutsideOfPackage("io.barnabas.tools.container") // a step of the container's launcher
                .should()
                .beAssignableTo("io.barnabas.cli.BaseCommand")
                .andShould()
                .beAnnotatedWith("picocli.CommandLine$Command")
                .check(product);
    }

    /** The plugins for Connect, Flink and Apache's broker run in the processes of those runtimes. */
    @Test
    void shouldRunOnNoneOfKafkasCode() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.barnabas.connect..", "io.barnabas.sql..")
                .and()
                .resideOutsideOfPackages(ADAPTERS)
                .and()
                .doNotHaveFullyQualifiedName("io.barnabas.tier.BuiltInStorageManager")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.kafka..", "kafka..", "com.yammer..", "scala..")
                .check(product);
    }

    /** The adapters are on the class path only if a plugin may need them. */
    @Test
    void shouldReachTheAdaptersOnlyThroughPorts() {
        assertTrue(product.contain("io.barnabas.plugins.PluginLoader"));
        noClasses()
                .that()
                .resideOutsideOfPackages(ADAPTERS)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ADAPTERS)
                .check(product);
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        slices().matching("io.barnabas.(**)").should().beFreeOfCycles().check(product);
    }

    @Test
    void shouldPointDependenciesOneWay() {
        noClasses()
                .that()
                .resideInAPackage("io.barnabas.common..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.barnabas.server..",
                        "io.barnabas.feature..",
                        "io.barnabas.clients..",
                        "io.barnabas.tools..",
                        "io.barnabas.coordination..",
                        "io.barnabas.controller..",
                        "io.barnabas.metadata..",
                        "io.barnabas.storage..",
                        "io.barnabas.partition..",
                        "io.barnabas.coordinator..")
                .check(product);
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.barnabas.coordination..",
                        "io.barnabas.controller..",
                        "io.barnabas.metadata..",
                        "io.barnabas.diagnosis..",
                        "io.barnabas.acl..",
                        "io.barnabas.startup..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.barnabas.server..", "io.barnabas.storage..", "io.barnabas.partition..")
                .check(product);
        noClasses()
                .that()
                .resideInAnyPackage("io.barnabas.storage..", "io.barnabas.partition..", "io.barnabas.coordinator..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.barnabas.server..", "io.barnabas.coordination..", "io.barnabas.controller..")
                .check(product);
    }

    /** The console and the tools are built on top of the broker. */
    @Test
    void shouldKeepFeaturesOutOfTheCore() {
        noClasses()
                .that()
                .resideOutsideOfPackages(FEATURES, WIRING, "io.barnabas.console..", "io.barnabas.tools..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(FEATURES)
                .check(product);
    }

    @Test
    void shouldKeepTheWiringOutOfTheCoreAndTheFeatures() {
        noClasses()
                .that()
                .resideInAnyPackage(FEATURES, WIRING + ".*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(WIRING)
                .check(product);
    }

    @Test
    void shouldCreateFeaturesOnlyInTheirList() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(WIRING + ".BrokerFeatures")
                .should()
                .accessTargetWhere(
                        targetOwner(assignableTo("io.barnabas.feature.Feature")).and(target(name("<init>"))))
                .check(product);
    }

    @Test
    void shouldHaveNoCyclesBetweenFeatures() {
        slices().matching("io.barnabas.feature.(*)..").should().beFreeOfCycles().check(product);
    }

    @Test
    void shouldKeepTheRulesOfFeaturesApartFromTheBroker() {
        noClasses()
                .that()
                .resideInAPackage(RULES)
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("io.barnabas.server..", "io.barnabas.coordination..", "io.netty..")
                                .or(resideInAPackage(FEATURES).and(not(resideInAPackage(RULES)))))
                .check(product);
        // The balancer places replicas by the controller's rules.
        noClasses()
                .that()
                .resideInAPackage(RULES)
                .and()
                .resideOutsideOfPackage("io.barnabas.feature.balancer..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.barnabas.controller..")
                .check(product);
    }

    @Test
    void shouldKeepNettyAtTheEdge() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.barnabas.common.protocol..",
                        "io.barnabas.common.message..",
                        "io.barnabas.common.network..",
                        "io.barnabas.common.security..",
                        "io.barnabas.server..",
                        "io.barnabas.feature..",
                        "io.barnabas.http..",
                        "io.barnabas.clients..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.netty..")
                .check(product);
    }

    @Test
    void shouldKeepClocksThreadsAndChanceOutOfDeterministicPackages() {
        noClasses()
                .that()
                .resideInAnyPackage(DETERMINISTIC)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.lang\\.Thread|java\\.util\\.Random|java\\.security\\.SecureRandom"
                        + "|java\\.util\\.concurrent\\.(ThreadLocalRandom|Executors|ScheduledExecutorService|ExecutorService)"
                        + "|io\\.barnabas\\.common\\.concurrent\\.Loop.*"
                        + "|java\\.time\\.Clock|java\\.net\\.Socket.*|java\\.util\\.Timer")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(java.util.UUID.class, "randomUUID")
                .check(product);
    }
}
