package io.barnabas.server.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerConnectionTest {
    @Test
    void shouldDropOnlyWhatArrivesOnAConnectionThatItsControllerHasReplaced() {
        ControllerConnection connection = new ControllerConnection();
        List<String> applied = new ArrayList<>();

        connection.admit(1, 20, () -> applied.add("retry"));
        assertFalse(connection.admit(1, 10, () -> applied.add("late")));
        connection.admit(2, 15, () -> applied.add("new controller"));
        connection.admit(1, 30, () -> applied.add("old controller"));
        connection.admit(2, 15, () -> applied.add("new controller again"));

        assertEquals(List.of("retry", "new controller", "old controller", "new controller again"), applied);
    }
}
