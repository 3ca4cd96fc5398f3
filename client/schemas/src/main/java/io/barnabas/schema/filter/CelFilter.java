package io.barnabas.schema.filter;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelVarDecl;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.CelStandardFunctions.StandardFunction;
import io.barnabas.common.FieldFilter;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A filter in CEL. It runs in a broker's heap, and both the expression and the records are untrusted. This class limits the
 * expression, {@link Variables} the records, and {@link Cost} the evaluation.
 */
public final class CelFilter implements FieldFilter {
    /** The address of a search must also have room for the positions of its partitions. */
    private static final int MAX_BYTES = 800;

    private static final int MAX_DEPTH = 32;
    /** Of all regular expressions together. */
    private static final int MAX_INSTRUCTIONS = 5_000;

    /** Each {@code a[b]} can double the size of a type, unless b is a constant. */
    private static final int MAX_COMPUTED_INDEXES = 6;

    private static final Pattern NUMBER = Pattern.compile("[0-9]*\\.?[0-9]+([eE][-+]?[0-9]+)?");

    private static final CelOptions OPTIONS = CelOptions.current()
            // The other parser needs ANTLR, whose static cache grows with each new expression.
            .enablePrattParser(true)
            .maxParseRecursionDepth(MAX_DEPTH)
            .enableHeterogeneousNumericComparisons(true)
            .comprehensionMaxIterations(Cost.MAX_ITERATIONS)
            .build();

    private static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder()
            .setOptions(OPTIONS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVarDeclarations(
                    CelVarDecl.newVarDeclaration("key", SimpleType.DYN),
                    CelVarDecl.newVarDeclaration("value", SimpleType.DYN),
                    CelVarDecl.newVarDeclaration("headers", MapType.create(SimpleType.STRING, SimpleType.DYN)),
                    CelVarDecl.newVarDeclaration("partition", SimpleType.INT),
                    CelVarDecl.newVarDeclaration("offset", SimpleType.INT),
                    CelVarDecl.newVarDeclaration("timestamp", SimpleType.TIMESTAMP))
            .addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(
                    "decimal", CelOverloadDecl.newGlobalOverload("decimal", SimpleType.DYN, SimpleType.STRING)))
            .addFunctionDeclarations(Arithmetic.declarations())
            .build();

    private final Map<String, Pattern> patterns = new HashMap<>();
    private final Set<String> usedNames = new HashSet<>();
    /** The variables that the expression uses in another way than by selecting a field with its name. */
    private final Set<String> usedWhole = new HashSet<>();

    private final Cost cost;
    private final CelRuntime.Program program;
    private int computedIndexes;

    /**
     * @param regexCompiler throws an exception with a message for the user if a regular expression is invalid or too large
     * @throws ParseException with a message for the user, and the index of the character that it is about
     */
    public CelFilter(String expression, Function<String, Pattern> regexCompiler) throws ParseException {
        if (expression.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new ParseException("A filter may have at most " + MAX_BYTES + " bytes.", expression.length());
        }
        try {
            CelAbstractSyntaxTree parsed = COMPILER.parse(expression).getAst();
            for (CelNavigableExpr node : nodes(parsed)) {
                int at = parsed.getSource().getPositionsMap().getOrDefault(node.id(), 0);
                try {
                    prepare(node.expr(), regexCompiler);
                    if (node.expr().constantOrDefault().getKind() == CelConstant.Kind.DOUBLE_VALUE) {
                        requireExact(expression.substring(expression.offsetByCodePoints(0, at)));
                    }
                } catch (RuntimeException e) {
                    throw error(e.getMessage(), expression, at);
                }
            }
            CelAbstractSyntaxTree checked = COMPILER.check(parsed).getAst();
            if (!List.of(SimpleType.BOOL, SimpleType.DYN).contains(checked.getResultType())
                    || Arithmetic.OPERATORS.contains(
                            checked.getExpr().callOrDefault().function())) {
                throw new ParseException("A filter must be true or false. Add a comparison.", expression.length());
            }
            nodes(checked).stream()
                    .filter(node -> node.getKind() == Kind.IDENT && !isSelectedFrom(node))
                    .forEach(node -> usedWhole.add(node.expr().ident().name()));
            cost = new Cost(nodes(checked));
            program = runtime().createProgram(checked);
        } catch (CelValidationException e) {
            throw error(e.getErrors().get(0), expression);
        } catch (CelEvaluationException e) {
            throw error(e.getMessage(), expression, 0);
        }
    }

    private static List<CelNavigableExpr> nodes(CelAbstractSyntaxTree tree) {
        return CelNavigableAst.fromAst(tree).getRoot().allNodes().toList();
    }

    private static boolean isSelectedFrom(CelNavigableExpr variable) {
        CelExpr parent = variable.parent().orElse(variable).expr();
        return parent.getKind() == Kind.SELECT
                || (parent.callOrDefault().function().equals("_[_]")
                        && parent.call().args().get(1).getKind() == Kind.CONSTANT);
    }

    /** Refuses what has no limit, collects the names of fields, and compiles a regular expression once for all records. */
    private void prepare(CelExpr node, Function<String, Pattern> regexCompiler) {
        // Each map of maps doubles the size of a type, so the type checker could run for years.
        if (node.getKind() == Kind.MAP || node.getKind() == Kind.STRUCT) {
            throw new IllegalArgumentException("A filter cannot create maps or objects. Compare their fields.");
        }
        if (node.getKind() == Kind.SELECT) {
            usedNames.add(node.select().field());
        } else if (node.constantOrDefault().getKind() == CelConstant.Kind.STRING_VALUE) {
            usedNames.add(node.constant().stringValue());
        }
        List<CelExpr> arguments = node.callOrDefault().args();
        if (node.callOrDefault().function().equals("_[_]")
                && arguments.get(1).getKind() != Kind.CONSTANT
                && ++computedIndexes > MAX_COMPUTED_INDEXES) {
            throw new IllegalArgumentException(
                    "A filter may have at most " + MAX_COMPUTED_INDEXES + " indexes that are not constants.");
        }
        if (node.callOrDefault().function().equals("matches") && !arguments.isEmpty()) {
            CelConstant regex = arguments.get(arguments.size() - 1).constantOrDefault();
            if (regex.getKind() != CelConstant.Kind.STRING_VALUE) {
                throw new IllegalArgumentException("The regular expression must be a text in quotes.");
            }
            patterns.computeIfAbsent(regex.stringValue(), regexCompiler);
            if (patterns.values().stream().mapToInt(Pattern::programSize).sum() > MAX_INSTRUCTIONS) {
                throw new IllegalArgumentException("The regular expression is too large. Use + or * for a count.");
            }
        }
    }

    /** CEL's parser rounds the number with which the text begins to a double. The filter would then find other records. */
    private static void requireExact(String text) {
        Matcher number = NUMBER.matcher(text);
        if (number.find() && !(Comparisons.decimal(number.group()) instanceof Double)) {
            throw new IllegalArgumentException(
                    "The number would be rounded. Put it in quotes, with its sign: decimal(\"" + number.group()
                            + "\").");
        }
    }

    private static ParseException error(CelIssue issue, String expression) {
        String[] lines = expression.split("\n", -1);
        int at = Math.max(0, issue.getSourceLocation().getColumn());
        for (int line = 0;
                line < Math.min(lines.length, issue.getSourceLocation().getLine() - 1);
                line++) {
            at += lines[line].codePointCount(0, lines[line].length()) + 1;
        }
        String message = issue.getMessage()
                .replaceFirst(
                        "undeclared reference to ('.*') \\(in container ''\\)",
                        "$1 is unknown. A field begins with value, key, headers, partition, offset or timestamp,"
                                + " and a text needs quotes.")
                .replaceFirst("found no matching overload for '_?(.*?)_?' applied to '(.*?)'.*", "$1 does not take $2.")
                .replace("after expression", "after expression. Compare with ==, and combine with && or ||.");
        return error(message, expression, at);
    }

    private static ParseException error(String message, String expression, int codePoint) {
        int last = expression.codePointCount(0, expression.length());
        return new ParseException(message, expression.offsetByCodePoints(0, Math.min(codePoint, last)));
    }

    /** Replaces the comparisons, the arithmetic, and the two functions whose time is the product of the sizes of their arguments. */
    private CelRuntime runtime() {
        Set<StandardFunction> replaced = EnumSet.of(StandardFunction.CONTAINS, StandardFunction.MATCHES);
        replaced.addAll(Comparisons.REPLACED);
        replaced.addAll(Arithmetic.REPLACED);
        return CelRuntimeFactory.plannerRuntimeBuilder()
                .setOptions(OPTIONS)
                .setStandardFunctions(CelStandardFunctions.newBuilder()
                        .excludeFunctions(replaced)
                        .build())
                .addFunctionBindings(new Comparisons(cost).bindings())
                .addFunctionBindings(new Arithmetic(cost).bindings())
                .addFunctionBindings(
                        CelFunctionBinding.from("contains_string", String.class, String.class, this::contains),
                        CelFunctionBinding.from("matches", String.class, String.class, this::matches),
                        CelFunctionBinding.from("matches_string", String.class, String.class, this::matches))
                .build();
    }

    private boolean contains(String text, String part) {
        // Comparing a character is much faster than a step of a regular expression.
        cost.add((long) text.length() * part.length() / 8);
        return text.contains(part);
    }

    private boolean matches(String text, String regex) {
        Pattern pattern = patterns.get(regex);
        cost.add((text.length() + 1L) * pattern.programSize());
        return pattern.matcher(text).find();
    }

    @Override
    public Outcome test(Fields record) {
        Variables variables = new Variables(record, usedNames, usedWhole);
        cost.reset();
        try {
            if (program.trace(variables, cost) instanceof Boolean matches) {
                return matches ? Outcome.MATCH : Outcome.NO_MATCH;
            }
            return Outcome.UNFIT_VALUE;
        } catch (CelEvaluationException e) {
            if (cost.isExceeded()) {
                return Outcome.OVER_LIMIT;
            }
            return variables
                    .failure()
                    .orElse(
                            switch (e.getErrorCode()) {
                                case ATTRIBUTE_NOT_FOUND, INDEX_OUT_OF_BOUNDS -> Outcome.MISSING_FIELD;
                                case ITERATION_BUDGET_EXCEEDED -> Outcome.OVER_LIMIT;
                                default -> Outcome.UNFIT_VALUE;
                            });
        } catch (StackOverflowError e) {
            // RE2/J recurses along the optional parts of a regular expression.
            return Outcome.OVER_LIMIT;
        }
    }
}
