package io.barnabas.sql.exact;

import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.ScalarFunction;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.inference.TypeStrategies;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.utils.TypeConversions;

/** A function that is made for one place in a plan, at which the types are already known. */
public abstract class TypedFunction extends ScalarFunction {
    private static final long serialVersionUID = 1;

    final LogicalType result;

    TypedFunction(LogicalType result) {
        this.result = result;
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return returning(result);
    }

    static TypeInference returning(LogicalType result) {
        return TypeInference.newBuilder()
                .outputTypeStrategy(TypeStrategies.explicit(TypeConversions.fromLogicalToDataType(result)))
                .build();
    }
}
