package dev.lockstep.zoo;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Lists every mutation that the usual operators of mutation testing can make in one source file. */
final class MutationSites extends TreeScanner<Void, Void> {

    /** Methods that describe a value and do not affect what a node does. */
    private static final Pattern DESCRIPTIVE =
            Pattern.compile("toString|describe.*|text|hashCode|contentHash|.*[sS]izeBytes|sizeInBytes|bytes");
    /** Calls that report to observers or assert. */
    private static final Pattern REPORTING =
            Pattern.compile("(.*\\.)?(emit|sometimes|check(State|Argument)|require.*)");

    private static final Map<Tree.Kind, String> OPERATORS = new EnumMap<>(Map.of(
            Tree.Kind.LESS_THAN, "<=",
            Tree.Kind.LESS_THAN_EQUAL, "<",
            Tree.Kind.GREATER_THAN, ">=",
            Tree.Kind.GREATER_THAN_EQUAL, ">",
            Tree.Kind.EQUAL_TO, "!=",
            Tree.Kind.NOT_EQUAL_TO, "==",
            Tree.Kind.CONDITIONAL_AND, "||",
            Tree.Kind.CONDITIONAL_OR, "&&",
            Tree.Kind.PLUS, "-",
            Tree.Kind.MINUS, "+"));

    private final String className;
    private final String source;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Mutant> mutants = new ArrayList<>();

    private MutationSites(String className, String source, CompilationUnitTree unit, SourcePositions positions) {
        this.className = className;
        this.source = source;
        this.unit = unit;
        this.positions = positions;
    }

    /** The mutants of a class such as {@code raft/Election}. Some of them do not compile. */
    static List<Mutant> of(String className) throws IOException {
        String source = MutatedSource.read(className);
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, null, null, List.of(new MutantCompiler.Source(className, source)));
        CompilationUnitTree unit = task.parse().iterator().next();
        MutationSites sites =
                new MutationSites(className, source, unit, Trees.instance(task).getSourcePositions());
        sites.scan(unit, null);
        return sites.mutants;
    }

    @Override
    public Void visitMethod(MethodTree method, Void unused) {
        return DESCRIPTIVE.matcher(method.getName()).matches() ? null : super.visitMethod(method, null);
    }

    @Override
    public Void visitAssert(AssertTree assertion, Void unused) {
        return null;
    }

    @Override
    public Void visitExpressionStatement(ExpressionStatementTree statement, Void unused) {
        if (statement.getExpression() instanceof MethodInvocationTree call
                && REPORTING.matcher(call.getMethodSelect().toString()).matches()) {
            return null;
        }
        add("statement removed", statement, "{}");
        return super.visitExpressionStatement(statement, null);
    }

    @Override
    public Void visitIf(IfTree conditional, Void unused) {
        if (conditional.getThenStatement() instanceof BlockTree block
                && block.getStatements().stream().anyMatch(ThrowTree.class::isInstance)) {
            return null;
        }
        String condition = text(conditional.getCondition());
        add("condition always false", conditional.getCondition(), "(" + condition + " && false)");
        add("condition always true", conditional.getCondition(), "(" + condition + " || true)");
        return super.visitIf(conditional, null);
    }

    @Override
    public Void visitBinary(BinaryTree binary, Void unused) {
        String left = text(binary.getLeftOperand());
        String right = text(binary.getRightOperand());
        String operator = OPERATORS.get(binary.getKind());
        if (operator != null) {
            add("operator replaced by " + operator, binary, "(" + left + " " + operator + " " + right + ")");
        }
        if (binary.getKind() == Tree.Kind.CONDITIONAL_AND || binary.getKind() == Tree.Kind.CONDITIONAL_OR) {
            add("right operand removed", binary, left);
            add("left operand removed", binary, right);
        }
        return super.visitBinary(binary, null);
    }

    private String text(Tree tree) {
        return source.substring(
                (int) positions.getStartPosition(unit, tree), (int) positions.getEndPosition(unit, tree));
    }

    /** Adds an edit with as much preceding text as makes it unique. */
    private void add(String operator, Tree tree, String replacement) {
        int start = (int) positions.getStartPosition(unit, tree);
        int end = (int) positions.getEndPosition(unit, tree);
        int from = start;
        while (MutatedSource.occurrences(source.substring(from, end), source) > 1) {
            from = Math.max(0, from - 4);
        }
        Mutant.Edit edit = new Mutant.Edit(
                className, source.substring(from, end).strip(), (source.substring(from, start) + replacement).strip());
        String name = className.replace('/', '.') + "-" + unit.getLineMap().getLineNumber(start) + "-" + mutants.size();
        mutants.add(new Mutant(name, operator, "generated", null, List.of(edit)));
    }
}
