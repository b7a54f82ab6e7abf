databaseChangeLog:
  - changeSet:
      id: tables
      author: shop
      changes:
        - createTable:
            tableName: customers
            columns:
              - column: { name: id, type: bigint, autoIncrement: true, constraints: { primaryKey: true } }
              - column: { name: name, type: varchar(50), constraints: { nullable: false, unique: true } }
        - createTable:
            tableName: orders
            columns:
              - column: { name: id, type: int, constraints: { primaryKey: true } }
              - column: { name: customer_id, type: bigint }
        - insert: { tableName: customers, columns: [column: { name: name, value: Ada }] }
        - insert: { tableName: orders, columns: [column: { name: id, valueNumeric: 1 }, column: { name: customer_id, valueNumeric: 1 }] }
  - changeSet:
      id: status
      author: shop
      preConditions:
        - not: [columnExists: { tableName: orders, columnName: status }]
      changes:
        - addColumn:
            tableName: orders
            columns:
              - column: { name: status, type: varchar(10), defaultValue: new, constraints: { nullable: false } }
  - changeSet:
      id: foreign-key
      author: shop
      preConditions:
        - not: [foreignKeyConstraintExists: { foreignKeyTableName: orders, foreignKeyName: placed_by }]
      changes:
        - addForeignKeyConstraint:
            constraintName: placed_by
            baseTableName: orders
            baseColumnNames: customer_id
            referencedTableName: customers
            referencedColumnNames: id
            onDelete: CASCADE
