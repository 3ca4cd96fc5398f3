package io.barnabas.tests.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import io.barnabas.common.Await;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Namespaces with their own network, processes, host name and {@code /tmp}. Commands in them can use the default ports and folders, and
 * the stop scripts find no server of the user. Closing this object ends all their processes.
 */
final class PrivateMachine implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /**
     * Java looks up the host's name, so that name must lead to the loopback interface. The shell stays as process 1 and collects
     * the servers that have ended. It exits when its input is closed, so also if this JVM dies.
     */
    private static final String BOOT =
            """
            set -e
            ip link set lo up
            hostname laptop
            mount --bind . /tmp
            printf '127.0.0.1 localhost\\n127.0.1.1 laptop\\n' > /tmp/hosts
            mount --bind /tmp/hosts /etc/hosts
            cd "/tmp/$1"
            echo ready
            cat
            exit
            """;

    private final Path tmp;
    private final RunningProcess unshare;

    /**
     * Skips the test if this system allows no such namespaces.
     *
     * @param folder where commands run. Its parent becomes {@code /tmp}, which hides a checkout that is there
     */
    PrivateMachine(Path folder) {
        tmp = folder.getParent();
        String command = "exec unshare $([ $UID = 0 ] || echo --map-root-user) --net --pid --mount-proc --uts"
                + " --kill-child bash -c \"$0\" boot \"$1\"";
        unshare = bash(command, BOOT, folder.getFileName().toString());
        Await.until("the namespaces are ready", LIMIT, () -> unshare.said("ready") || !unshare.isAlive());
        if (!unshare.isAlive()) {
            unshare.awaitExit(LIMIT);
            abort("namespaces cannot be made here: " + unshare.err());
        }
    }

    /** Starts a shell whose standard output also has the standard error, as in a terminal. */
    RunningProcess start(String commands) {
        String enter = "exec nsenter $([ $UID = 0 ] || echo --user --preserve-credentials) --net --pid --mount --uts"
                + " --wd --target $1 bash -c \"$0\" < /dev/null 2>&1";
        return bash(enter, commands, Long.toString(childOf(unshare).pid()));
    }

    /** Sends SIGINT to a command that {@link #start} has run with {@code exec}, and waits for its end. */
    void pressCtrlC(RunningProcess terminal) {
        RunningProcess kill =
                bash("kill -s $0 $1", "INT", Long.toString(childOf(terminal).pid()));
        assertEquals(0, kill.awaitExit(LIMIT), kill::transcript);
        terminal.awaitExit(LIMIT);
    }

    /** Passes two texts as {@code $0} and {@code $1}, so that they need no quoting. */
    private RunningProcess bash(String command, String first, String second) {
        // The locale keeps netstat from translating its output.
        return RunningProcess.start(first, tmp, Map.of("LC_ALL", "C"), List.of("bash", "-c", command, first, second));
    }

    private static ProcessHandle childOf(RunningProcess process) {
        return ProcessHandle.of(process.pid())
                .flatMap(parent -> parent.children().findFirst())
                .orElseThrow(() -> new AssertionError("it has ended\n" + process.transcript()));
    }

    /** The kernel kills all processes of the namespace when the first one exits. */
    @Override
    public void close() {
        unshare.type("");
        unshare.awaitExit(LIMIT);
    }
}
