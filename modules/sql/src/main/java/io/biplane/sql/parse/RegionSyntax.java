package io.biplane.sql.parse;

import io.biplane.sql.ast.LocalityClause;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.RegionAction;
import io.biplane.sql.ast.RegionOptions;
import io.biplane.sql.ast.ShowRegions;
import io.biplane.sql.ast.SurvivalGoal;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Multi-region statements and clauses from their parse trees, and back to text. */
@NullMarked
public final class RegionSyntax {
    private RegionSyntax() {}

    static RegionOptions options(List<BiplaneSqlParser.RegionOptionContext> written) {
        return new RegionOptions(
                single(written, option -> option.PRIMARY() != null)
                        .map(option -> name(option.regionName(0))),
                single(
                                written,
                                option -> option.PRIMARY() == null
                                        && option.SECONDARY() == null
                                        && option.survivalGoal() == null)
                        .stream()
                        .flatMap(option -> option.regionName().stream())
                        .map(RegionSyntax::name)
                        .toList(),
                single(written, option -> option.survivalGoal() != null)
                        .map(option -> goal(option.survivalGoal())),
                single(written, option -> option.SECONDARY() != null)
                        .map(option -> name(option.regionName(0))));
    }

    /** A clause that is written twice is a syntax error. */
    private static Optional<BiplaneSqlParser.RegionOptionContext> single(
            List<BiplaneSqlParser.RegionOptionContext> written,
            Predicate<BiplaneSqlParser.RegionOptionContext> isMeant) {
        return written.stream().filter(isMeant).reduce((_, again) -> {
            throw SqlParser.syntaxError(again.getStart());
        });
    }

    static ObjectStatement.AlterRegions alter(BiplaneSqlParser.AlterRegionsContext context) {
        return new ObjectStatement.AlterRegions(Names.name(context.database), action(context));
    }

    private static RegionAction action(BiplaneSqlParser.AlterRegionsContext context) {
        boolean hasIf = context.IF() != null;
        if (context.survivalGoal() != null) {
            return new RegionAction.Survive(goal(context.survivalGoal()));
        }
        if (context.regionName() == null) {
            return new RegionAction.DropSecondary(hasIf);
        }
        Name region = name(context.regionName());
        if (context.PRIMARY() != null) {
            return new RegionAction.SetPrimary(region);
        }
        if (context.SECONDARY() != null) {
            return new RegionAction.SetSecondary(region);
        }
        return context.ADD() != null
                ? new RegionAction.Add(hasIf, region)
                : new RegionAction.Drop(hasIf, region);
    }

    static ShowRegions show(BiplaneSqlParser.ShowRegionsContext context) {
        return new ShowRegions(
                form(context), Optional.ofNullable(context.name()).map(Names::name));
    }

    private static ShowRegions.Form form(BiplaneSqlParser.ShowRegionsContext context) {
        if (context.REGIONS() == null) {
            return context.CREATE() != null
                    ? ShowRegions.Form.CREATE
                    : ShowRegions.Form.SURVIVAL_GOAL;
        }
        if (context.FROM() == null) {
            return ShowRegions.Form.USE;
        }
        if (context.CLUSTER() != null) {
            return ShowRegions.Form.CLUSTER;
        }
        return context.ALL() != null ? ShowRegions.Form.ALL_DATABASES : ShowRegions.Form.DATABASE;
    }

    static LocalityClause locality(BiplaneSqlParser.LocalityContext context) {
        int position = Names.position(context);
        if (context.GLOBAL() != null) {
            return new LocalityClause.Global(position);
        }
        return context.ROW() != null
                ? new LocalityClause.ByRow(
                        Optional.ofNullable(context.column).map(Names::name), position)
                : new LocalityClause.ByTable(
                        Optional.ofNullable(context.regionName()).map(RegionSyntax::name),
                        position);
    }

    private static SurvivalGoal goal(BiplaneSqlParser.SurvivalGoalContext context) {
        return context.ZONE() != null ? SurvivalGoal.ZONE : SurvivalGoal.REGION;
    }

    private static Name name(BiplaneSqlParser.RegionNameContext context) {
        return context.name() != null
                ? Names.name(context.name())
                : new Name(Names.string(context.string()), Names.position(context));
    }

    /** Each clause with a space before it. */
    public static String unparse(RegionOptions options) {
        return options.primary()
                        .map(region -> " PRIMARY REGION " + text(region))
                        .orElse("")
                + (options.regions().isEmpty()
                        ? ""
                        : " REGIONS = " + Unparser.list(options.regions(), RegionSyntax::text))
                + options.goal().map(goal -> " SURVIVE " + goal + " FAILURE").orElse("")
                + options.secondary()
                        .map(region -> " SECONDARY REGION " + text(region))
                        .orElse("");
    }

    static String unparse(ObjectStatement.AlterRegions alter) {
        return "ALTER DATABASE " + text(alter.database()) + " " + alter.action().tag()
                + switch (alter.action()) {
                    case RegionAction.SetPrimary(Name region) -> " " + text(region);
                    case RegionAction.SetSecondary(Name region) -> " " + text(region);
                    case RegionAction.Add add ->
                        (add.isIfNotExists() ? " IF NOT EXISTS " : " ") + text(add.region());
                    case RegionAction.Drop drop ->
                        (drop.isIfExists() ? " IF EXISTS " : " ") + text(drop.region());
                    case RegionAction.DropSecondary drop -> drop.isIfExists() ? " IF EXISTS" : "";
                    case RegionAction.Survive(SurvivalGoal goal) -> " " + goal + " FAILURE";
                };
    }

    static String unparse(ShowRegions show) {
        return show.form().text()
                + show.database().map(name -> " " + text(name)).orElse("");
    }

    /** The words after LOCALITY. */
    public static String unparse(LocalityClause locality) {
        return switch (locality) {
            case LocalityClause.Global _ -> "GLOBAL";
            case LocalityClause.ByTable table ->
                "REGIONAL BY TABLE IN "
                        + table.region().map(RegionSyntax::text).orElse("PRIMARY REGION");
            case LocalityClause.ByRow row ->
                "REGIONAL BY ROW"
                        + row.column().map(column -> " AS " + text(column)).orElse("");
        };
    }

    private static String text(Name name) {
        return Unparser.name(name.text());
    }
}
