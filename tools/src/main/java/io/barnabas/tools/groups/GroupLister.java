package io.barnabas.tools.groups;

import io.barnabas.cli.UsageException;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupListing;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.ListConsumerGroupsOptions;
import io.barnabas.clients.admin.ListConsumerGroupsResult;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Columns;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** {@code --list}, and the groups for {@code --all-groups}. */
final class GroupLister {
    static final String CALL = "findAllBrokers";
    static final String NO_BROKERS =
            "org.apache.kafka.common.KafkaException: Failed to find brokers to send ListGroups";

    private static final int MIN_GROUP_WIDTH = 15;
    private static final int GROUP_MARGIN = 10;
    private static final int WIDTH = 20;

    private final Admin admin;

    GroupLister(Admin admin) {
        this.admin = admin;
    }

    /** Each filter has names with commas between them. It is empty for all groups, and null to omit its column. */
    GroupList list(String stateNames, String typeNames) throws InterruptedException {
        boolean states = stateNames != null;
        boolean types = typeNames != null;
        if (!states && !types) {
            Collection<ConsumerGroupListing> all = listings(admin.listConsumerGroups());
            return new GroupList(all, out -> all.forEach(group -> out.println(Columns.cell(group.groupId()))));
        }
        Set<GroupType> wantedTypes = types(types ? typeNames : "");
        Set<ConsumerGroupState> wantedStates =
                states(states ? stateNames : "", EnumSet.complementOf(EnumSet.of(ConsumerGroupState.UNKNOWN)));
        Collection<ConsumerGroupListing> wanted =
                listings(admin.listConsumerGroups(new ListConsumerGroupsOptions(wantedStates, wantedTypes)));
        return new GroupList(wanted, out -> print(wanted, types, states, out));
    }

    /** The names of all consumer groups. */
    List<String> all() throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (ConsumerGroupListing listing : listings(admin.listConsumerGroups())) {
            names.add(listing.groupId());
        }
        return names;
    }

    /** The groups of all types and protocols. */
    Collection<ConsumerGroupListing> ofAllTypes() throws InterruptedException {
        return listings(admin.listGroups());
    }

    private static Collection<ConsumerGroupListing> listings(ListConsumerGroupsResult result)
            throws InterruptedException {
        try {
            List<ApiException> failures = result.errors().get();
            if (failures.isEmpty()) {
                return result.valid().get();
            }
            ApiException failure = failures.get(0);
            boolean timedOut = failure.error() == Errors.REQUEST_TIMED_OUT
                    && failure.getMessage().contains(CALL);
            if (timedOut || ClientExceptions.isAuthentication(failure)) {
                throw GroupCommandException.of(NO_BROKERS, failure, null);
            }
            throw GroupCommandException.ofCall(failure, CALL);
        } catch (ExecutionException e) {
            throw GroupCommandException.ofCall(e.getCause(), CALL);
        }
    }

    /**
     * @throws UsageException when a name is none of the valid states
     */
    static Set<ConsumerGroupState> states(String names, Set<ConsumerGroupState> valid) {
        Set<ConsumerGroupState> states = EnumSet.noneOf(ConsumerGroupState.class);
        if (names.isEmpty()) {
            return states;
        }
        for (String name : names.split(",")) {
            states.add(ConsumerGroupState.parse(name.trim()));
        }
        if (!valid.containsAll(states)) {
            throw new UsageException("Invalid state list '" + names + "'. Valid states are: "
                    + valid.stream().map(ConsumerGroupState::toString).collect(Collectors.joining(", ")));
        }
        return states;
    }

    /**
     * @throws UsageException when a name is no type that consumers can have
     */
    static Set<GroupType> types(String names) {
        Set<GroupType> types = EnumSet.noneOf(GroupType.class);
        if (names.isEmpty()) {
            return types;
        }
        for (String name : names.toLowerCase(Locale.ROOT).split(",")) {
            types.add(GroupType.parse(name.trim()));
        }
        if (types.contains(GroupType.UNKNOWN) || types.contains(GroupType.SHARE)) {
            throw new UsageException("Invalid types list '" + names + "'. Valid types are: Consumer, Classic");
        }
        return types;
    }

    private static void print(
            Collection<ConsumerGroupListing> listings, boolean types, boolean states, PrintStream out) {
        int width = MIN_GROUP_WIDTH;
        for (ConsumerGroupListing listing : listings) {
            width = Math.max(width, Columns.cell(listing.groupId()).length());
        }
        width += GROUP_MARGIN;
        out.println(Columns.pad("GROUP", width)
                + (types ? " " + Columns.pad("TYPE", WIDTH) : "")
                + (states ? " " + Columns.pad("STATE", WIDTH) : ""));
        for (ConsumerGroupListing listing : listings) {
            String type = listing.type().orElse(GroupType.UNKNOWN).toString();
            String state = listing.state().orElse(ConsumerGroupState.UNKNOWN).toString();
            out.println(Columns.pad(Columns.cell(listing.groupId()), width)
                    + (types ? " " + Columns.pad(type, WIDTH) : "")
                    + (states ? " " + Columns.pad(state, WIDTH) : ""));
        }
    }
}
