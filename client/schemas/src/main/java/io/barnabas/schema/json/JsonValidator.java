package io.barnabas.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.annotation.Annotation;
import com.networknt.schema.annotation.Annotations;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import com.networknt.schema.serialization.NodeReader;
import io.barnabas.schema.SchemaText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Validates values against a JSON schema, with limited work. It needs the optional library json-schema-validator. */
public final class JsonValidator {
    /** The address of a schema without an id, so that relative references work. */
    private static final SchemaLocation UNNAMED = SchemaLocation.of("https://schema.invalid/");

    private static final int MAX_MISMATCHES = 5;
    private static final int UNITS_PER_KEYWORD = 50;
    /** Errors stay in memory until the end. */
    private static final int UNITS_PER_ERROR = 2_000;

    private static final int UNITS_PER_ERROR_CHAR = 4;
    /** The budget cannot see the work inside a keyword, such as uniqueItems. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    private JsonValidator() {}

    /** The first reasons why the value does not fit, or why it cannot be validated. Empty if it fits. */
    public static List<String> mismatches(SchemaText schema, JsonNode value) {
        Budget budget = new Budget();
        NamePatterns patterns = new NamePatterns(budget);
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .locale(Locale.ENGLISH)
                .preloadSchema(false)
                .regularExpressionFactory(pattern -> text -> patterns.matches(pattern, text))
                .build();
        // Confluent's registry also assumes draft 7.
        SchemaRegistry schemas = SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_7, builder -> builder.schemaRegistryConfig(config)
                        .schemaLoader(new References(schema.resolved()))
                        .nodeReader(new ExactReader()));
        ExecutionContext context = new LimitedContext(budget);
        context.executionConfig(execution -> execution.locale(Locale.ENGLISH));
        try {
            schemas.getSchema(UNNAMED, schema.text(), InputFormat.JSON).validate(context, value);
        } catch (UndecidableException | SchemaException e) {
            return List.of("It cannot be validated: " + e.getMessage());
        } catch (StackOverflowError e) {
            return List.of("It cannot be validated: the references of the schema do not end");
        }
        return context.getErrors().stream()
                .limit(MAX_MISMATCHES)
                .map(error -> (error.getInstanceLocation().getNameCount() == 0
                                ? "The top level: "
                                : "Field " + error.getInstanceLocation() + ": ")
                        + error.getMessage())
                .toList();
    }

    /** Keeps limits such as a maximum exact. It ignores the format: a reference is JSON, also if its name ends in .yaml. */
    private static final class ExactReader implements NodeReader {
        private final JsonFactory parsers = new JsonFactory();

        @Override
        public JsonNode readTree(String text, InputFormat format) {
            try {
                return ExactJson.read(parsers.createParser(text));
            } catch (IOException e) {
                throw new UndecidableException("the schema cannot be read. " + e.getMessage());
            }
        }

        @Override
        public JsonNode readTree(InputStream text, InputFormat format) throws IOException {
            return readTree(new String(text.readAllBytes(), UTF_8), format);
        }
    }

    /** Loads only the registered references of a schema: nothing from the network, a file or the class path. */
    private static final class References extends SchemaLoader {
        private final Map<String, String> byName;

        References(Map<String, String> byName) {
            super(List.of(), List.of());
            this.byName = byName;
        }

        @Override
        public InputStreamSource getSchemaResource(AbsoluteIri address) {
            String text = byName.keySet().stream()
                    .filter(name -> ("/" + address).endsWith("/" + name.replaceFirst("^\\.*/", "")))
                    .max(Comparator.comparingInt(String::length))
                    .map(byName::get)
                    .orElseThrow(() -> new UndecidableException("the schema has no reference for " + address));
            return () -> new ByteArrayInputStream(text.getBytes(UTF_8));
        }
    }

    /** Counts the steps. With references, a short schema can demand exponentially many. */
    private static final class LimitedContext extends ExecutionContext {
        private final Budget budget;
        private final long deadlineNs = System.nanoTime() + MAX_TIME.toNanos();
        /** They stay in memory too, and can list all properties of an object. */
        private final Annotations annotations = new Annotations() {
            @Override
            public void put(Annotation annotation) {
                Object value = annotation.getValue();
                budget.spend(UNITS_PER_KEYWORD * (value instanceof Collection<?> names ? 5L + names.size() : 5L));
                super.put(annotation);
            }
        };

        LimitedContext(Budget budget) {
            this.budget = budget;
        }

        @Override
        public void evaluationPathAddLast(String keyword) {
            budget.spend(UNITS_PER_KEYWORD);
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new UndecidableException("the work takes too long");
            }
            super.evaluationPathAddLast(keyword);
        }

        @Override
        public Annotations getAnnotations() {
            return annotations;
        }

        @Override
        public void addError(com.networknt.schema.Error error) {
            budget.spend(UNITS_PER_ERROR);
            // Some errors have their own copy of a part of the schema.
            for (Object argument : error.getArguments() == null ? new Object[0] : error.getArguments()) {
                budget.spend(argument instanceof String text ? (long) UNITS_PER_ERROR_CHAR * text.length() : 0);
            }
            super.addError(error);
        }
    }
}
