package io.barnabas.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.HttpLogins;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LayoutTest {
    private final Templates templates =
            new Templates("shop", PathPrefix.NONE, EnumSet.of(Section.SCHEMAS, Section.ACTIONS), "");

    @Test
    void shouldListFeaturesThatAreOffApart() {
        String text = Html.of(error("text/html")).replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");

        assertTrue(text.contains("Data Topics Consumer groups Connectors Cluster"), text);
        assertTrue(text.contains("Erasures Turned off Schemas Actions"), text);
    }

    @Test
    void shouldShowAnErrorInTheLayoutOnlyToABrowser() {
        Response page = error("text/html,application/xhtml+xml");

        assertEquals(404, page.status());
        assertEquals("Not found There is no topic &lt;b&gt;. Back", Html.visible(page));
        assertTrue(page.headers().containsKey("Content-Security-Policy"));
        assertEquals("There is no topic <b>.", Html.of(error("*/*")).strip());
    }

    @Test
    void shouldLinkToTheSignOutOfAProxyOnlyIfThereIsOne() {
        Frame frame = new Frame("Title", Section.SEARCH, FakeUser.without("alice", Set.of()), 1);
        Templates behindProxy = new Templates("shop", new PathPrefix("/kafka"), Set.of(), "/oauth2/sign_out");

        assertTrue(Html.of(behindProxy.render("error", frame, "")).contains("href=\"/kafka/oauth2/sign_out\""));
        assertFalse(Html.of(templates.render("error", frame, "")).contains("Sign out"));
    }

    @Test
    void shouldAskABrowserToSignInOnAPageThatSaysNothingAboutTheCluster() {
        var request = new Request(
                "GET", "/", Map.of(), Map.of("Accept", "text/html")::get, InetAddress.getLoopbackAddress(), null);
        List<Response> responses = new ArrayList<>();

        new ErrorPages(1, templates)
                .around((any, reply) -> reply.accept(HttpLogins.passwordRequired("Log in.")))
                .handle(request, responses::add);

        Response page = responses.get(0);
        String html = Html.of(page);
        assertEquals(401, page.status());
        assertTrue(page.headers().containsKey("WWW-Authenticate"));
        assertTrue(html.contains("<h1>Sign in to the console</h1>") && !html.contains("shop"), html);
    }

    private Response error(String accepted) {
        var request = new Request(
                "GET", "/topic", Map.of(), Map.of("Accept", accepted)::get, InetAddress.getLoopbackAddress(), null);
        return new ErrorPages(1, templates)
                .inLayout(Response.text(404, "There is no topic <b>."), request, FakeUser.without("alice", Set.of()));
    }
}
