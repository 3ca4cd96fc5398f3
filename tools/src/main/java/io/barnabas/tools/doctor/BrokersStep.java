package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.Quantities;
import io.barnabas.common.ShellWord;
import io.barnabas.common.message.DescribeProblemsRequestData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.diagnosis.ProblemKind;
import io.barnabas.diagnosis.ReportedProblem;
import io.barnabas.tools.doctor.Finding.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks each broker for the problems that only it knows, such as offline replicas and stray logs, and compares their metadata. */
final class BrokersStep implements Step {
    private static final String INDENT = "  ";
    private static final int DIFFERENCES_SHOWN = 5;

    private final String commandConfig;

    /** @param commandConfig the file with the client's settings, or null */
    BrokersStep(String commandConfig) {
        this.commandConfig = commandConfig;
    }

    @Override
    public String name() {
        return "brokers";
    }

    @Override
    public boolean isPrerequisite() {
        return false;
    }

    @Override
    public Finding examine(Examination examination) {
        return withDifferences(reported(examination), MetadataViews.differences(examination), examination);
    }

    static Finding withDifferences(Finding reported, Set<String> differences, Examination examination) {
        if (differences.isEmpty()) {
            return reported;
        }
        examination.doubtMetadata();
        List<String> lines = new ArrayList<>(reported.advice());
        lines.add("Differences in the metadata: " + differences.size());
        differences.stream().limit(DIFFERENCES_SHOWN).forEach(line -> lines.add(INDENT + line));
        lines.add(INDENT + "The controller's updates do not reach every broker, so clients and the other steps may get"
                + " outdated leaders. The controller's logs/controller.log names the brokers that it cannot reach.");
        String text = "the brokers disagree" + (reported.verdict() == Verdict.SKIPPED ? "" : "; " + reported.text());
        return new Finding(reported.failed() ? Verdict.FAIL : Verdict.WARN, text, lines);
    }

    private Finding reported(Examination examination) {
        var all = examination.sendToAll(
                ApiKeys.DESCRIBE_PROBLEMS, new DescribeProblemsRequestData(), DescribeProblemsResponseData::new);
        SortedMap<Integer, DescribeProblemsResponseData> responses = all.received();
        if (responses.values().stream()
                .anyMatch(response -> response.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code())) {
            return Finding.skipped("not checked: it needs the permission Describe on the cluster");
        }
        List<String> lines = new ArrayList<>();
        all.failed().forEach((id, failure) -> lines.add("Broker " + id + " has not answered: " + failure.getMessage()));
        if (responses.isEmpty() && lines.isEmpty()) {
            return Finding.skipped("not checked: Apache Kafka's brokers do not report their problems");
        }
        List<ReportedProblem> problems = ReportedProblem.of(responses);
        if (problems.stream()
                .anyMatch(problem -> problem.is(ProblemKind.BROKEN_LINKS) || problem.is(ProblemKind.STALLED_LEADERS))) {
            examination.doubtMetadata();
        }
        lines.addAll(lines(problems, examination, commandConfig));
        Optional<ReportedProblem> links = problems.stream()
                .filter(problem -> problem.is(ProblemKind.BROKEN_LINKS))
                .findFirst();
        links.ifPresent(
                broken -> lines.addAll(BrokersToStop.advice(broken, all.failed().keySet(), examination)));
        String text = Quantities.count(responses.size(), "broker") + " reported "
                + Quantities.count(problems.size(), "problem");
        if (problems.stream().anyMatch(ReportedProblem::isOutage)) {
            return new Finding(Verdict.FAIL, text + ", and reads or writes fail", lines);
        }
        if (links.isPresent()) {
            return new Finding(Verdict.FAIL, text + ", and some brokers cannot connect to each other", lines);
        }
        return new Finding(lines.isEmpty() ? Verdict.OK : Verdict.WARN, text, lines);
    }

    /** Describes the broken links that the bootstrap server reports. It needs no metadata. Empty if the server does not tell. */
    static List<String> brokenLinksOfBootstrapServer(Examination examination) {
        Server server = examination.speaking();
        try (DirectConnection connection =
                examination.connect(server, examination.addresses().get(server))) {
            var response = connection.sendRequest(
                    ApiKeys.DESCRIBE_PROBLEMS, new DescribeProblemsRequestData(), new DescribeProblemsResponseData());
            // The server's id is unknown here, but the reports of links name both ends themselves.
            List<ReportedProblem> links = ReportedProblem.of(new TreeMap<>(Map.of(-1, response))).stream()
                    .filter(problem -> problem.is(ProblemKind.BROKEN_LINKS))
                    .toList();
            return lines(links, examination, null);
        } catch (IOException | SchemaException | ApiException e) {
            return List.of();
        }
    }

    /** Describes each problem with its examples, advice and commands. */
    static List<String> lines(List<ReportedProblem> problems, Examination examination, String commandConfig) {
        String connection = ShellWord.quote(examination.speaking())
                + (commandConfig == null ? "" : " --command-config " + ShellWord.quote(commandConfig));
        List<String> lines = new ArrayList<>();
        for (ReportedProblem problem : problems) {
            lines.add(problem.title());
            problem.lines(topic -> true).forEach(line -> lines.add(INDENT + line));
            problem.commands(connection).forEach(command -> lines.add(INDENT + INDENT + command));
        }
        return lines;
    }
}
