package dev.kaptan.cel.device;

import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;
import dev.kaptan.cel.value.TypeValue;

import java.util.Map;
import java.util.function.LongConsumer;

/** A compiled expression about a {@code device}. Immutable, for any number of threads. */
public final class DeviceSelector {

    /** Upstream's CELSelectorExpressionMaxCost. */
    private static final long MOST_COST = 1_000_000;

    private static final String VARIABLE = "device";

    private final CelProgram program;

    private DeviceSelector(CelProgram program) {
        this.program = program;
    }

    /** An expression has no meaning, or no answer for a device. The message is upstream's. */
    public static final class DeviceSelectorException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        DeviceSelectorException(String message) {
            super(message, null, false, false);
        }
    }

    /** Made with the first selector: it takes longer than all others. */
    private static final class EnvironmentHolder {
        static final ExpressionEnvironment ENVIRONMENT =
                ExpressionEnvironment.withBindings(Map.of(VARIABLE, SelectableDevice.TYPE));
    }

    /**
     * Compiles an expression.
     * @throws DeviceSelectorException if it is none that answers yes or no
     */
    public static DeviceSelector compile(String expression) {
        try {
            var program = EnvironmentHolder.ENVIRONMENT.compile(expression);
            var type = program.resultType();
            if (!type.equals("bool") && !type.equals("dyn")) {
                throw new DeviceSelectorException("must evaluate to bool or the unknown type, not " + type);
            }
            return new DeviceSelector(program);
        } catch (CompileException e) {
            throw new DeviceSelectorException(String.valueOf(e.getMessage()));
        }
    }

    /** Whether an evaluation may cost more than upstream allows in new objects. */
    public boolean isTooCostly() {
        return Long.compareUnsigned(program.worstCost(), MOST_COST) > 0;
    }

    /**
     * Whether the device is one of those that are wanted.
     * @param spent is told what the evaluation has cost, in upstream's units of about 50 ns
     * @throws DeviceSelectorException if the expression cannot tell
     */
    public boolean selects(SelectableDevice device, LongConsumer spent) {
        var budget = new CostBudget(MOST_COST);
        try {
            var answer = program.evaluate(Map.of(VARIABLE, device), budget);
            if (answer instanceof Boolean selected) {
                return selected;
            }
            throw new DeviceSelectorException(
                    "CEL result of type %s could not be converted to bool"
                            .formatted(TypeValue.nameOf(answer)));
        } catch (CelException | CostExceededException e) {
            throw new DeviceSelectorException(explained(String.valueOf(e.getMessage())));
        } finally {
            spent.accept(budget.cost());
        }
    }

    private static String explained(String message) {
        return message.startsWith("no such key:")
                ? message
                        + ". Consider using CEL optional chaining (.?), has() macro, or orValue()"
                        + " for optional fields"
                : message;
    }
}
