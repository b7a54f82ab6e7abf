package io.biplane.sql.variable;

import org.jspecify.annotations.NullMarked;

import java.util.SortedMap;

/**
 * Session variables that nothing here reads. A session holds one only once it is set. Source:
 * CockroachDB "Session Variables".
 */
@NullMarked
final class UnusedVariables {
    /** These change no result, and can be set. */
    static final SortedMap<String, Variable> IGNORED =
            Variable.parse("""
            always_distribute_full_scans|off|BOOLEAN
            avoid_buffering|off|BOOLEAN
            backslash_quote|safe_encoding|WORD|safe_encoding
            canary_stats_mode|auto|WORD|auto,force_canary,force_stable
            copy_transaction_quality_of_service|background|WORD|background,regular,critical
            cost_scans_with_default_col_size|off|BOOLEAN
            default_text_search_config|english|TEXT
            default_transaction_quality_of_service|regular|WORD|background,regular,critical
            disable_changefeed_replication|off|BOOLEAN
            distribute_group_by_row_count_threshold|1000|NUMBER
            distribute_scan_row_count_threshold|10000|NUMBER
            distribute_sort_row_count_threshold|1000|NUMBER
            enable_create_stats_using_extremes|on|BOOLEAN
            enable_drop_enum_value|off|BOOLEAN
            enable_experimental_alter_column_type_general|off|BOOLEAN
            enable_insert_fast_path|on|BOOLEAN
            enable_multiregion_placement_policy|off|BOOLEAN
            enable_seqscan|on|BOOLEAN
            enable_super_regions|off|BOOLEAN
            enable_zigzag_join|on|BOOLEAN
            enforce_home_region_follower_reads_enabled|off|BOOLEAN
            experimental_enable_hash_sharded_indexes|off|BOOLEAN
            experimental_enable_temp_tables|off|BOOLEAN
            experimental_enable_unique_without_index_constraints|off|BOOLEAN
            index_recommendations_enabled|on|BOOLEAN
            large_full_scan_rows|0|NUMBER
            legacy_varchar_typing|off|BOOLEAN
            optimizer_merge_joins_enabled|on|BOOLEAN
            optimizer_push_offset_into_index_join|on|BOOLEAN
            optimizer_use_forecasts|on|BOOLEAN
            optimizer_use_histograms|on|BOOLEAN
            optimizer_use_improved_multi_column_selectivity_estimate|on|BOOLEAN
            optimizer_use_improved_zigzag_join_costing|on|BOOLEAN
            optimizer_use_lock_op_for_serializable|off|BOOLEAN
            optimizer_use_merged_partial_statistics|on|BOOLEAN
            optimizer_use_multicol_stats|on|BOOLEAN
            optimizer_use_not_visible_indexes|off|BOOLEAN
            optimizer_use_virtual_computed_column_stats|on|BOOLEAN
            pg_trgm.similarity_threshold|0.3|TEXT
            plan_cache_mode|auto|WORD|auto,force_generic_plan,force_custom_plan
            plpgsql_use_strict_into|off|BOOLEAN
            prefer_lookup_joins_for_fks|off|BOOLEAN
            reorder_joins_limit|8|NUMBER
            synchronize_seqscans|on|BOOLEAN
            tcp_keepalives_count|0|NUMBER
            tcp_keepalives_idle|0|TEXT
            tcp_keepalives_interval|0|TEXT
            tcp_user_timeout|0|TEXT
            tracing|off|TEXT
            transaction_rows_read_log|0|NUMBER
            transaction_rows_written_log|0|NUMBER
            troubleshooting_mode|off|BOOLEAN
            troubleshooting_mode_enabled|off|BOOLEAN
            use_declarative_schema_changer|on|WORD|off,on,unsafe,unsafe_always
            vector_search_beam_size|32|NUMBER
            vectorize|on|WORD|off,on,experimental_always
            """.lines().toList());

    /** These would change results or locking, and take only their initial value. */
    static final SortedMap<String, Variable> FIXED = Variable.parse("""
            disallow_full_table_scans|off|BOOLEAN
            enable_auto_rehoming|off|BOOLEAN
            enable_implicit_select_for_update|on|BOOLEAN
            enable_implicit_transaction_for_batch_statements|on|BOOLEAN
            enforce_home_region|off|BOOLEAN
            expect_and_ignore_not_visible_columns_in_copy|off|BOOLEAN
            force_savepoint_restart|off|BOOLEAN
            foreign_key_cascades_limit|10000|NUMBER
            null_ordered_last|off|BOOLEAN
            require_explicit_primary_keys|off|BOOLEAN
            stub_catalog_tables|on|BOOLEAN
            transaction_rows_read_err|0|NUMBER
            transaction_rows_written_err|0|NUMBER
            use_backups_with_ids|off|BOOLEAN
            """.lines().toList());

    private UnusedVariables() {}
}
