/*
 * The SQL that Biplane takes. Written from the documented syntax of PostgreSQL 15 and CockroachDB
 * v24; nothing is taken from their grammar files. docs/reference/sql.md lists the statements.
 *
 * Expressions are layered by precedence instead of left-recursive: each layer decides on one token,
 * so that parsing stays in the fast SLL mode, BETWEEN … AND included.
 * Identifiers and keywords do not distinguish case. Words of the rule nonReserved are keywords only
 * where the grammar expects them.
 */
grammar BiplaneSql;

options { caseInsensitive = true; }

singleStatement : statement SEMICOLON* EOF ;

statement
    : select
    | withChange
    | insert
    | update
    | delete
    | objectStatement
    | createTable
    | dropTable
    | createIndex
    | dropIndex
    | tableChange
    | createExtension
    | renameSchema
    | renameDatabase
    | alterRegions
    | showRegions
    | showIndexes
    | showCreateAll
    | showTables
    | databaseStatement
    | showRanges
    | showFingerprints
    | alterRanges
    | relocateRange
    | showZones
    | configureZone
    | backup
    | restore
    | showBackups
    | jobStatement
    | statusStatement
    | createSchedule
    | externalConnection
    | changefeed
    | replication
    | transaction
    | virtualCluster
    | clusterSetting
    | roleSetting
    | userStatement
    | roleGrants
    | systemGrant
    | objectGrant
    | defaultPrivileges
    | ownerChange
    | setRole
    | showStatus
    | sessionSetting
    | prepare
    | cursorStatement
    | explain
    | maintenance
    ;

// ---- queries ----

/** ORDER BY and LIMIT belong to the whole query, not to a block of it. */
select : withClause? unionArms ordering (lockingClause+ limitPart*)? ;

withClause : WITH RECURSIVE? commonTable (COMMA commonTable)* ;

commonTable : name aliasColumns? AS (NOT? MATERIALIZED)? LPAREN statement RPAREN ;

withChange : withClause (insert | update | delete) ;

/** INTERSECT binds tighter than UNION and EXCEPT. */
unionArms : intersectArms ((UNION | EXCEPT) (ALL | DISTINCT)? intersectArms)* ;
intersectArms : queryPrimary (INTERSECT (ALL | DISTINCT)? queryPrimary)* ;

queryPrimary
    : SELECT (ALL | DISTINCT distinctOn?)? selectItem (COMMA selectItem)*
      (FROM tableRef (COMMA tableRef)* asOfClause?)?
      where? groupBy? having? (WINDOW namedWindow (COMMA namedWindow)*)?
    | VALUES valueRow (COMMA valueRow)*
    | TABLE tableName
    | LPAREN select RPAREN
    ;

distinctOn : ON LPAREN expr (COMMA expr)* RPAREN ;
namedWindow : name AS LPAREN window RPAREN ;

selectItem
    : STAR                                   # starItem
    | name DOT STAR                          # tableStarItem
    | expr (AS anyName | bareAlias)?         # exprItem
    ;

queryWord : CLOSE | CURSOR | DECLARE | EXCLUDE | FOLLOWING | MOVE | PRECEDING ;

bareAlias : IDENTIFIER | QUOTED_IDENTIFIER | plainWord | alterWord | objectWord | queryWord | functionWord | constraintWord | jobWord | statusWord | grantWord | replicationWord | OF | DATABASE | DATABASES | USE | BACKUP | BACKUPS | RESTORE ;

tableRef : tablePrimary joinPart* ;

joinPart
    : CROSS JOIN tablePrimary
    | NATURAL joinKind? JOIN tablePrimary
    | joinKind? JOIN tablePrimary (ON expr | USING nameList)
    ;

joinKind : INNER | LEFT OUTER? | RIGHT OUTER? | FULL OUTER? ;

tablePrimary
    : tableName indexHint? tableAlias?
    | LATERAL? LPAREN select RPAREN tableAlias?
    | LATERAL? functionCall (WITH ORDINALITY)? tableAlias?
    | LBRACKET statement RBRACKET tableAlias?
    | LPAREN tableRef RPAREN
    ;

indexHint : AT_SIGN (anyName | LBRACE hintOption (COMMA hintOption)* RBRACE) ;
hintOption : option=name (EQ index=anyName)? | ASC | DESC ;

tableAlias : (AS name | bareAlias) aliasColumns? ;
aliasColumns : LPAREN name (COMMA name)* RPAREN ;

tableName : name (DOT name)* ;

/** SYSTEM is matched as a name, so that it needs no quotes elsewhere. */
asOfClause : AS OF system=name TIME expr ;

where : WHERE expr ;
groupBy : GROUP BY expr (COMMA expr)* ;
having : HAVING expr ;

ordering
    : (ORDER BY orderItem (COMMA orderItem)*)? limitPart*
    ;

orderItem : expr (ASC | DESC)? (NULLS (FIRST | LAST))? ;

limitPart
    : LIMIT (ALL | expr)
    | OFFSET expr (ROW | ROWS)?
    | FETCH (FIRST | next=name) expr? (ROW | ROWS) (ONLY | WITH ties=name)
    ;

/** The options of a cursor, HOLD and the directions are matched as names. */
cursorStatement
    : DECLARE cursor=name words+=name* CURSOR ((WITH | WITHOUT) hold=name)? FOR select
    | (FETCH | MOVE) direction=name? (ALL | MINUS? INTEGER)? (FROM | IN)? cursor=name
    | CLOSE cursor=name
    ;

/** NOWAIT and SKIP LOCKED are no keywords elsewhere. */
lockingClause
    : FOR ((no=name KEY)? UPDATE | KEY? SHARE) (OF tables+=name (COMMA tables+=name)*)?
      (policy=IDENTIFIER locked=IDENTIFIER?)?
    ;

// ---- changes ----

insert
    : (INSERT | UPSERT) INTO tableName (AS name)? nameList? overriding?
      (DEFAULT VALUES | select) onConflict? returning?
    ;

/** SYSTEM, USER and VALUE are matched as names. */
overriding : OVERRIDING name name ;

onConflict
    : ON CONFLICT (nameList predicate=where? | ON CONSTRAINT name)?
      DO (NOTHING | UPDATE SET assignment (COMMA assignment)* condition=where?)
    ;

valueRow : LPAREN valueItem (COMMA valueItem)* RPAREN ;
valueItem : DEFAULT | expr ;
returning : RETURNING (NOTHING | selectItem (COMMA selectItem)*) ;

update
    : UPDATE tableName indexHint? (AS name | bareAlias)? SET assignment (COMMA assignment)*
      (FROM tableRef (COMMA tableRef)*)? where? changeLimit? returning?
    ;

assignment : name EQ valueItem | nameList EQ (LPAREN select RPAREN | ROW? valueRow) ;

delete
    : DELETE FROM tableName indexHint? (AS name | bareAlias)? (USING tableRef (COMMA tableRef)*)?
      where? changeLimit? returning?
    ;

changeLimit : ORDER BY orderItem (COMMA orderItem)* limitPart? | limitPart ;

// ---- schema ----

createTable
    : CREATE TABLE (IF NOT EXISTS)? tableName
      LPAREN (tableElement (COMMA tableElement)*)? RPAREN (WITH storageParameters)? locality?
    ;

storageParameters : LPAREN storageParameter (COMMA storageParameter)* RPAREN ;
storageParameter : name (EQ (ON | expr))? ;

tableElement
    : tableConstraint (NOT valid=IDENTIFIER)?     # constraintElement
    | (UNIQUE | inverted)? INDEX name? indexColumns indexOptions # indexElement
    | FAMILY name? nameList                       # familyElement
    | columnDefinition                            # columnElement
    ;

columnDefinition : name typeName columnConstraint* ;

columnConstraint
    : (CONSTRAINT name)? (NOT NULL | NULL | DEFAULT expr | identity | computed | onUpdate | notVisible)
    | (CONSTRAINT name)? (PRIMARY KEY hashSharding? indexParameters? | UNIQUE | CHECK LPAREN expr RPAREN | references)
      constraintTiming*
    | columnFamily
    | columnCollation
    ;

/** ALWAYS is matched as a name. */
identity : GENERATED (BY DEFAULT | always=name) AS IDENTITY (LPAREN sequenceOption+ RPAREN)? ;
computed : (GENERATED always=name)? AS LPAREN expr RPAREN (STORED | VIRTUAL) ;
onUpdate : ON UPDATE expr ;
notVisible : NOT VISIBLE ;
columnFamily : FAMILY name | CREATE (IF NOT EXISTS)? FAMILY name? ;
columnCollation : COLLATE collation ;

tableConstraint
    : (CONSTRAINT constraintIfNotExists? name)?
      ( PRIMARY KEY nameList hashSharding? indexParameters?
      | UNIQUE indexColumns indexOptions
      | CHECK LPAREN expr RPAREN
      | FOREIGN KEY nameList references
      ) constraintTiming*
    ;

constraintIfNotExists : IF NOT EXISTS ;

/** SIMPLE, ACTION and DEFERRED are matched as names. */
references : REFERENCES tableName nameList? (MATCH_WORD (FULL | kind=name))? referentialAction* ;
referentialAction : ON (DELETE | UPDATE) (CASCADE | RESTRICT | SET (NULL | DEFAULT) nameList? | NO name) ;
constraintTiming : NOT? DEFERRABLE | INITIALLY (IMMEDIATE | IDENTIFIER) ;
constraintWord : CONSTRAINTS | GENERATED | IDENTITY | MATCH_WORD | NO | OVERRIDING ;

createIndex
    : CREATE (UNIQUE | inverted)? INDEX CONCURRENTLY? (IF NOT EXISTS)? index=name? ON ONLY? tableName (USING method=name)?
      indexColumns indexOptions
    ;

indexColumns : LPAREN indexColumn (COMMA indexColumn)* RPAREN ;
indexColumn : (name | indexExpression) operatorClass? (ASC | DESC)? indexNulls? ;
indexExpression : LPAREN expr RPAREN | functionCall ;
operatorClass : IDENTIFIER ;
indexNulls : NULLS (FIRST | LAST) ;
inverted : INVERTED ;

indexOptions : hashSharding? storing? indexParameters? where? indexVisibility? ;
hashSharding : USING HASH (WITH bucketCount=name EQ INTEGER)? ;
indexParameters : WITH storageParameters ;
indexVisibility : NOT? VISIBLE | INVISIBLE | VISIBILITY number ;
storing : (STORING | INCLUDE) nameList ;

dropIndex : DROP INDEX CONCURRENTLY? (IF EXISTS)? indexName (COMMA indexName)* (CASCADE | RESTRICT)? ;

indexName : (table=tableName AT_SIGN)? index=tableName ;

/** RESTART, CONTINUE, VALID and DATA are matched as names. */
tableChange
    : ALTER TABLE (IF EXISTS)? ONLY? tableName (RENAME TO newName=name | alterAction (COMMA alterAction)*)
    | ALTER INDEX (IF EXISTS)? indexName (RENAME TO newName=name | indexVisibility | otherAction)
    | TRUNCATE TABLE? ONLY? tableName (COMMA ONLY? tableName)* (counters=name IDENTITY)? (CASCADE | RESTRICT)?
    ;

alterAction
    : ADD tableConstraint (NOT valid=name)?
    | ADD COLUMN? (IF NOT EXISTS)? columnDefinition
    | DROP (CONSTRAINT | COLUMN)? (IF EXISTS)? subject=name (CASCADE | RESTRICT)?
    | RENAME (CONSTRAINT | COLUMN)? subject=name TO newName=name
    | VALIDATE CONSTRAINT subject=name
    | ALTER COLUMN? subject=name columnAction
    | alterPrimaryKey
    | parameterChange
    | SET locality
    | otherAction
    ;

columnAction
    : SET DEFAULT expr
    | DROP DEFAULT
    | (SET | DROP) NOT NULL
    | (SET data=name)? TYPE typeName columnCollation? (USING expr)?
    | onUpdateChange
    | visibilityChange
    | dropStored
    | (ADD | DROP)? otherAction
    ;

alterPrimaryKey : ALTER PRIMARY KEY USING COLUMNS nameList hashSharding? indexParameters? ;
parameterChange : SET storageParameters | RESET nameList ;
onUpdateChange : SET onUpdate | DROP ON UPDATE ;
visibilityChange : SET NOT? VISIBLE ;
dropStored : DROP STORED ;

createExtension : CREATE EXTENSION (IF NOT EXISTS)? extension=name (WITH? SCHEMA schema=name)? ;
renameSchema : ALTER SCHEMA tableName RENAME TO newName=name ;
renameDatabase : ALTER DATABASE database=name RENAME TO newName=name ;

showIndexes : SHOW (INDEX | INDEXES | KEYS) FROM (DATABASE database=name | tableName) (WITH COMMENT)? ;

/** TYPES is matched as a name. */
showCreateAll : SHOW CREATE ALL (TABLES | SCHEMAS | kind=IDENTIFIER) ;

/** An action of PostgreSQL that is answered with 0A000. */
otherAction : (IDENTIFIER | SET | RESET | CLUSTER | GENERATED | IDENTITY | NO | OF | PARTITION) (~(SEMICOLON | COMMA | LPAREN | RPAREN) | parenthesized)* ;
parenthesized : LPAREN (~(LPAREN | RPAREN) | parenthesized)* RPAREN ;

alterWord : ADD | COLUMN | CONCURRENTLY | TRUNCATE | TYPE | VALIDATE ;

dropTable : DROP TABLE (IF EXISTS)? tableName (COMMA tableName)* (CASCADE | RESTRICT)? ;

showTables
    : SHOW TABLES (FROM tableName)?
    | SHOW CREATE (TABLE | SEQUENCE | VIEW)? tableName
    | SHOW COLUMNS FROM tableName
    | SHOW CONSTRAINTS FROM tableName
    ;

/** REPLACE, DATA, VALUE, BEFORE, AFTER, AUTHORIZATION and the options of sequences are matched as names. */
objectStatement
    : CREATE SEQUENCE (IF NOT EXISTS)? tableName sequenceOption*                                   # createSequence
    | ALTER kind=(SEQUENCE | VIEW) (IF EXISTS)? tableName RENAME TO name                           # renameObject
    | ALTER SEQUENCE (IF EXISTS)? tableName sequenceOption+                                        # alterSequence
    | CREATE (OR replace=name)? VIEW (IF NOT EXISTS)? tableName aliasColumns? AS select            # createView
    | CREATE TABLE (IF NOT EXISTS)? tableName copiedElements? AS select (WITH NO? data=name)?      # createTableAs
    | CREATE TYPE (IF NOT EXISTS)? tableName AS
      (ENUM LPAREN (string (COMMA string)*)? RPAREN | name? LPAREN ~SEMICOLON*)                    # createType
    | ALTER TYPE tableName
      (ADD word=name (IF NOT EXISTS)? label=string (side=name neighbor=string)? | renameInType) # alterType
    | CREATE SCHEMA (IF NOT EXISTS)? (tableName | tableName? word=name owner=name)                 # createSchema
    | DROP kind=(SEQUENCE | VIEW | TYPE | SCHEMA) (IF EXISTS)? tableName (COMMA tableName)*
      (CASCADE | RESTRICT)?                                                                        # dropObjects
    | COMMENT ON
      (kind=CONSTRAINT part=name ON tableName | kind=INDEX tableName AT_SIGN part=name | kind=~CONSTRAINT tableName)
      IS (string | NULL)                                                                           # commentOn
    | SHOW kind=(ENUMS | SCHEMAS | SEQUENCES) (FROM name)?                                         # showObjects
    ;

copiedElements : LPAREN copiedElement (COMMA copiedElement)* RPAREN ;
copiedElement : PRIMARY KEY nameList | FAMILY family=name? nameList | column=name (PRIMARY KEY | FAMILY family=name)* ;

renameInType : RENAME (TO newName=name | word=name label=string TO newLabel=string) ;

sequenceOption
    : AS typeName
    | OWNED BY tableName
    | NO word=name
    | word=name (BY | WITH)? ((PLUS | MINUS)? INTEGER)?
    ;

objectWord : COMMENT | ENUM | ENUMS | SCHEMAS | SEQUENCE | SEQUENCES | VIEW ;

databaseStatement
    : CREATE DATABASE (IF NOT EXISTS)? name WITH? (regionOption | databaseOption)*
    | DROP DATABASE (IF EXISTS)? name (CASCADE | RESTRICT)?
    | SHOW DATABASES
    | USE name
    ;

databaseOption : name LIMIT? EQ? settingValue ;

// ---- regions ----

regionOption
    : (PRIMARY | SECONDARY) REGION EQ? regionName
    | (REGION | REGIONS) EQ? regionName (COMMA regionName)*
    | survivalGoal
    ;

alterRegions
    : ALTER DATABASE database=name
      ( (SET? PRIMARY | SET SECONDARY) REGION EQ? regionName
      | (ADD REGION (IF NOT EXISTS)? | DROP REGION (IF EXISTS)?) regionName
      | DROP SECONDARY REGION (IF EXISTS)?
      | survivalGoal
      )
    ;

showRegions
    : SHOW REGIONS (FROM (CLUSTER | ALL DATABASES | DATABASE name?))?
    | SHOW SURVIVAL GOAL FROM DATABASE name?
    | SHOW CREATE DATABASE name
    ;

locality
    : LOCALITY (GLOBAL | REGIONAL BY ROW (AS column=name)? | REGIONAL (BY TABLE)? (IN (PRIMARY REGION | regionName))?)
    ;

survivalGoal : SURVIVE EQ? (ZONE | REGION) FAILURE ;
regionName : name | string ;

// ---- ranges ----

/** AT, DETAILS and EXPIRATION are matched as names, so that they stay usable as bare aliases. */
showRanges
    : SHOW RANGES (FROM (relation | CURRENT_CATALOG | DATABASE database=name))? (WITH words+=name (COMMA words+=name)*)?
    ;

showFingerprints
    : SHOW EXPERIMENTAL_FINGERPRINTS FROM (TABLE tableName | virtualClusterWord clusterSpec (WITH START TIMESTAMP EQ expr)?)
    ;

alterRanges
    : ALTER relation SPLIT at=name select (WITH option=name expr)?
    | ALTER relation UNSPLIT (ALL | at=name select)
    | ALTER relation SCATTER (FROM scatterFrom=expr TO scatterTo=expr)?
    ;

/** RANGE, LEASE, VOTERS, CONFIGURATION, COPY and PARENT are matched as names, too. */
relocateRange : ALTER kind=name range=INTEGER RELOCATE subject=name? (FROM from=INTEGER)? TO to=INTEGER ;

showZones : SHOW ALL? ZONE word=name | SHOW ZONE word=name (FOR | FROM) zoneTarget ;

configureZone : ALTER zoneTarget CONFIGURE ZONE (DISCARD | USING (DEFAULT | zoneAssignment (COMMA zoneAssignment)*)) ;

zoneTarget : relation | DATABASE database=name | kind=name (DEFAULT | zone=name) ;

zoneAssignment : parts+=name (DOT parts+=name)* EQ (copy=name FROM source=name | expr) ;

relation : TABLE tableName | INDEX (tableName AT_SIGN)? name ;

// ---- backups ----

backup : BACKUP backupTargets? INTO (subdirectory IN)? string asOfClause? backupOptions? ;

restore : RESTORE backupTargets? FROM subdirectory IN string asOfClause? backupOptions? ;

showBackups : SHOW BACKUPS IN string | SHOW BACKUP (backupDetail? FROM)? subdirectory IN string backupOptions? ;
backupDetail : name ;

backupTargets
    : DATABASE name (COMMA name)*
    | virtualClusterWord (INTEGER | clusterSpec)
    | TABLE? tablePattern (COMMA tablePattern)*
    ;

tablePattern : tableName (DOT STAR)? ;

/** LATEST and OPTIONS are matched as names. */
subdirectory : name | string ;

backupOptions
    : WITH backupOption (COMMA backupOption)*
    | WITH word=name LPAREN backupOption (COMMA backupOption)* RPAREN
    ;

backupOption : name (EQ settingValue)? ;

// ---- jobs and schedules ----

/** COMPLETE, ALWAYS and OPTIONS are matched as names. */
jobStatement
    : showJobs
    | SHOW (JOB WHEN name expr | JOBS WHEN name select)
    | (PAUSE | RESUME | CANCEL) jobIds
    | (PAUSE | RESUME | DROP) scheduleIds
    ;

showJobs : SHOW (JOBS | jobIds | SCHEDULES (FOR BACKUP)? | scheduleIds) ;

jobIds : JOB expr | JOBS select | JOBS FOR scheduleIds ;
scheduleIds : SCHEDULE expr | SCHEDULES select ;

createSchedule
    : CREATE SCHEDULE (IF NOT EXISTS)? (labelName=name | labelText=string)? FOR backup
      RECURRING recurrence=string (FULL BACKUP (full=string | always=name))?
      (WITH SCHEDULE word=name (backupOption (COMMA backupOption)* | LPAREN backupOption (COMMA backupOption)* RPAREN))?
    ;

jobWord : JOB | JOBS | PAUSE | RESUME | CANCEL | SCHEDULE | SCHEDULES | RECURRING ;

/** CONNECTION and CONNECTIONS are matched as names. */
externalConnection
    : CREATE EXTERNAL word=name (IF NOT EXISTS)? clusterName AS string
    | DROP EXTERNAL word=name clusterName
    | SHOW EXTERNAL word=name clusterName?
    ;

// ---- changefeeds ----

changefeed
    : CREATE CHANGEFEED FOR TABLE? tableName (COMMA TABLE? tableName)* (INTO (string | PLACEHOLDER))? feedOptions?
    | CREATE CHANGEFEED (INTO (string | PLACEHOLDER))? feedOptions? AS select
    | SHOW CHANGEFEED (JOBS | JOB expr)
    ;

feedOptions : WITH feedOption (COMMA feedOption)* | WITH word=name LPAREN feedOption (COMMA feedOption)* RPAREN ;
feedOption : name (EQ (settingValue | PLACEHOLDER))? ;

// ---- replication ----

replication
    : CREATE virtualClusterWord (IF NOT EXISTS)? clusterName (LIKE clusterSpec)? FROM replicationSource
    | ALTER virtualClusterWord clusterSpec replicationAction
    | showReplication
    ;

/** LATEST, SYSTEM, OPTIONS, STATUS, PRIOR, DETAILS and the words of options are matched as names. */
replicationAction
    : START replicationSource
    | (PAUSE | RESUME) REPLICATION
    | COMPLETE REPLICATION TO word=name (TIME expr)?
    | SET REPLICATION replicationOptions
    ;

replicationSource
    : REPLICATION OF clusterName ON string (WITH (replicationOptions | word=name LPAREN replicationOptions RPAREN))?
    ;

replicationOptions : replicationOption (COMMA replicationOption)* ;
replicationOption : READ VIRTUAL CLUSTER | name+ EQ expr ;

showReplication
    : SHOW (virtualClusters | virtualClusterWord clusterSpec) WITH replicationColumns (COMMA replicationColumns)*
    ;

replicationColumns : REPLICATION status=name | prior=name REPLICATION details=name ;

replicationWord : REPLICATION | COMPLETE ;

// ---- sessions and nodes ----

/** NODE and its actions are matched as names. */
statusStatement
    : showSessions
    | CANCEL (QUERY | SESSION) (IF EXISTS)? expr
    | CANCEL (QUERIES | SESSIONS) (IF EXISTS)? select
    | ALTER kind=name INTEGER (COMMA INTEGER)* phase=(CHECK | START | END)? action=IDENTIFIER
    ;

showSessions : SHOW ALL? (CLUSTER | LOCAL)? (SESSIONS | STATEMENTS | QUERIES) ;

statusWord : QUERY | QUERIES | SESSIONS | STATEMENTS ;

// ---- session ----

transaction
    : (BEGIN | START) (TRANSACTION | WORK)? transactionMode (COMMA? transactionMode)*
    | (BEGIN (TRANSACTION | WORK)? | START TRANSACTION)
    | (COMMIT | END) (TRANSACTION | WORK)?
    | (ROLLBACK | ABORT) (TRANSACTION | WORK)?
    | SAVEPOINT name
    | (RELEASE | ROLLBACK (TRANSACTION | WORK)? TO) SAVEPOINT? name
    ;

transactionMode
    : ISOLATION LEVEL (SERIALIZABLE | REPEATABLE READ | READ COMMITTED | READ UNCOMMITTED | snapshot=IDENTIFIER)
    | READ ONLY
    | READ WRITE
    | PRIORITY (LOW | NORMAL | HIGH)
    | asOfClause
    ;

sessionSetting
    : SET SESSION CHARACTERISTICS AS TRANSACTION transactionMode (COMMA? transactionMode)*
    | SET TRANSACTION transactionMode (COMMA? transactionMode)*
    | SET (SESSION | LOCAL)? variable (EQ | TO) (PLACEHOLDER | settingValue (COMMA settingValue)*)
    | SET (SESSION | LOCAL)? TIME ZONE (PLACEHOLDER | LOCAL | INTERVAL string intervalFields? | settingValue)
    | SET (SESSION | LOCAL)? NAMES settingValue
    | RESET SESSION? variable
    | RESET ALL
    | SHOW SESSION? variable
    | SHOW TIME ZONE
    | SHOW TRANSACTION (ISOLATION LEVEL | PRIORITY)
    | SHOW ALL
    ;

setRole : SET (SESSION | LOCAL)? ROLE settingValue ;

/** STATUS is matched as a name. */
showStatus : SHOW (TRANSACTION | SAVEPOINT) status=IDENTIFIER ;

roleSetting
    : ALTER (USER | ROLE) (IF EXISTS)? (ALL | CURRENT_USER | SESSION_USER | role=name) (IN DATABASE database=name)? sessionSetting
    | ALTER DATABASE database=name sessionSetting
    ;

variable : name (DOT name)* | SESSION_USER ;

settingValue
    : DEFAULT
    | ON
    | TRUE
    | FALSE
    | (PLUS | MINUS)? number
    | string
    | name (DOT name)*
    ;

prepare
    : PREPARE name (LPAREN typeName (COMMA typeName)* RPAREN)? AS statement
    | EXECUTE name (LPAREN expr (COMMA expr)* RPAREN)?
    | DEALLOCATE PREPARE? (ALL | name)
    | DISCARD (ALL | name)
    ;

explain : EXPLAIN ANALYZE? (LPAREN name (COMMA name)* RPAREN)? statement ;

/** FREEZE, VERBOSE and an ANALYZE behind them are matched as names of tables, which are not used. */
maintenance
    : (VACUUM | ANALYZE) (LPAREN maintenanceOption (COMMA maintenanceOption)* RPAREN)?
      FULL? (tableName nameList? COMMA?)*
    ;

maintenanceOption : (FULL | name) settingValue? ;

// ---- control plane ----

virtualCluster
    : SHOW (virtualClusters | virtualClusterWord clusterSpec) (WITH CAPABILITIES)?
    | CREATE virtualClusterWord (IF NOT EXISTS)? clusterName (LIKE clusterSpec)?
    | ALTER virtualClusterWord clusterSpec (GRANT | REVOKE) (ALL CAPABILITIES | CAPABILITY capability (COMMA capability)*)
    | DROP virtualClusterWord (IF EXISTS)? clusterSpec IMMEDIATE?
    | ALTER virtualClusterWord clusterSpec RENAME TO clusterName
    | ALTER virtualClusterWord clusterSpec START SERVICE (SHARED | EXTERNAL)
    | ALTER virtualClusterWord clusterSpec STOP SERVICE
    | ALTER virtualClusterWord clusterSpec SET CLUSTER SETTING variable (EQ | TO) settingValue
    | ALTER virtualClusterWord clusterSpec RESET CLUSTER SETTING variable
    ;

capability : name (EQ (NULL | settingValue))? ;

virtualClusterWord : VIRTUAL CLUSTER | TENANT ;
virtualClusters : VIRTUAL CLUSTERS | TENANTS ;
clusterSpec : ALL | LBRACKET INTEGER RBRACKET | clusterName ;
clusterName : name | string ;

clusterSetting
    : SET CLUSTER SETTING variable (EQ | TO) settingValue
    | RESET CLUSTER SETTING variable
    | SHOW CLUSTER SETTING variable forVirtualCluster?
    | SHOW ((ALL | PUBLIC)? CLUSTER SETTINGS | CLUSTER SETTING ALL) forVirtualCluster?
    ;

forVirtualCluster : FOR virtualClusterWord clusterSpec ;

showUsers : SHOW (USERS | ROLES) ;

userStatement
    : showUsers
    | CREATE (USER | ROLE) (IF NOT EXISTS)? name WITH? userOption*
    | ALTER (USER | ROLE) (IF EXISTS)? name WITH? userOption+
    | DROP (USER | ROLE) (IF EXISTS)? name (COMMA name)*
    | GRANT roles TO members adminOption?
    | REVOKE adminOptionFor? roles FROM members
    ;

/** ADMIN and OPTION are matched as names. */
adminOption : WITH admin=IDENTIFIER option=name ;
adminOptionFor : admin=IDENTIFIER option=name FOR ;
roleGrants : SHOW GRANTS ON ROLE roles? (FOR members)? ;

/** SYSTEM, OPTION and the privileges that are no keywords are matched as names. */
systemGrant
    : GRANT system=name privileges TO members grantOption?
    | REVOKE optionFor? system=name privileges FROM members
    | SHOW system=name GRANTS (FOR members)?
    ;

objectGrant
    : GRANT privileges ON grantTarget TO members grantOption?
    | REVOKE optionFor? privileges ON grantTarget FROM members
    | SHOW GRANTS (ON grantTarget)? (FOR members)?
    ;

grantTarget
    : DATABASE name (COMMA name)*
    | ((ALL (TABLES | SEQUENCES) IN)? SCHEMA | SEQUENCE) tableName (COMMA tableName)*
    | typeTarget
    | connectionTarget
    | TABLE? tablePattern (COMMA tablePattern)*
    ;

typeTarget : TYPE tableName (COMMA tableName)* ;
connectionTarget : EXTERNAL word=name clusterName (COMMA clusterName)* ;

defaultPrivileges
    : ALTER DEFAULT PRIVILEGES defaultScope
      (GRANT privileges ON kind=name TO members grantOption? | REVOKE optionFor? privileges ON kind=name FROM members)
    | SHOW DEFAULT PRIVILEGES defaultScope
    ;

defaultScope : (FOR ((ROLE | USER) members | ALL ROLES))? (IN SCHEMA tableName)? ;

ownerChange
    : ALTER ((TABLE | SCHEMA | SEQUENCE | TYPE | VIEW) tableName | DATABASE database=name) OWNER TO owner=name
    | REASSIGN OWNED BY members TO owner=name
    ;

privileges : ALL PRIVILEGES? | privilege (COMMA privilege)* ;
privilege : name | SELECT | CREATE | REFERENCES ;
grantOption : WITH GRANT name ;
optionFor : GRANT name FOR ;
grantWord : CAPABILITIES | CAPABILITY | GRANTS | PRIVILEGES | OWNED | OWNER | REASSIGN | SCHEMA ;

userOption : PASSWORD (string | NULL) | LOGIN | NOLOGIN | roleOption ;
roleOption : word=(IDENTIFIER | REPLICATION) (UNTIL? (string | NULL) | LIMIT MINUS? INTEGER)? ;
roles : name (COMMA name)* ;
members : name (COMMA name)* ;

// ---- expressions, from loose to tight ----

expr : andExpr (OR andExpr)* ;
andExpr : notExpr (AND notExpr)* ;
notExpr : NOT notExpr | isExpr ;

isExpr : comparison isSuffix* ;

isSuffix
    : IS NOT? (NULL | TRUE | FALSE | UNKNOWN)
    | IS NOT? DISTINCT FROM comparison
    | ISNULL
    | NOTNULL
    ;

comparison : rangeExpr ((EQ | NE | LT | LE | GT | GE) (quantified | rangeExpr))? ;

quantified : (ANY | SOME | ALL) LPAREN (select | expr) RPAREN ;

rangeExpr : concat rangeSuffix? ;

rangeSuffix
    : NOT? BETWEEN SYMMETRIC? concat AND concat
    | NOT? IN LPAREN (select | expr (COMMA expr)*) RPAREN
    | NOT? (LIKE | ILIKE) (likeAny | concat (ESCAPE concat)?)
    | NOT? SIMILAR TO concat (ESCAPE concat)?
    ;

likeAny : quantified ;

/** Operators without a precedence of their own share one. */
concat : sum (otherOperator (quantified | sum))* ;

otherOperator
    : CONCAT
    | MATCH
    | NOT_MATCH
    | MATCH_ANY_CASE
    | NOT_MATCH_ANY_CASE
    | AMPERSAND
    | PIPE
    | JSON_OPERATOR
    | LIKE_OPERATOR
    | bitOperator
    | OPERATOR LPAREN (name DOT)* operatorSymbol RPAREN
    ;

bitOperator : SHIFT_LEFT | SHIFT_RIGHT | HASH_SIGN | OVERLAP | CONTAINED_OR_EQUAL | CONTAINS_OR_EQUAL ;

operatorSymbol
    : CONCAT | MATCH | NOT_MATCH | MATCH_ANY_CASE | NOT_MATCH_ANY_CASE | EQ | NE | LT | LE | GT | GE
    | PLUS | MINUS | STAR | SLASH | DOUBLE_SLASH | PERCENT | AMPERSAND | PIPE | CARET | JSON_OPERATOR
    | LIKE_OPERATOR
    ;

sum : product ((PLUS | MINUS) product)* ;

/** The builder binds ^ tighter, and AT TIME ZONE tighter still: two more layers would cost stack. */
product : sign ((STAR | SLASH | DOUBLE_SLASH | PERCENT | CARET | atTimeZone) sign)* ;
atTimeZone : at=IDENTIFIER TIME ZONE ;

sign : (PLUS | MINUS | complement) sign | castExpr (COLLATE collation)* ;
complement : MATCH ;
collation : (name DOT)* anyName ;
castExpr : subscripted (DOUBLE_COLON typeName | annotation)* ;
annotation : TRIPLE_COLON typeName ;
subscripted : primary (subscript | field)* ;
subscript : LBRACKET (low=expr (COLON high=expr?)? | COLON high=expr?) RBRACKET ;
field : DOT anyName ;

primary
    : INTEGER
    | DECIMAL_NUMBER
    | string
    | BYTES_LITERAL
    | HEX_LITERAL
    | TRUE
    | FALSE
    | NULL
    | PLACEHOLDER
    | caseExpr
    | CAST LPAREN expr AS typeName RPAREN
    | EXISTS LPAREN select RPAREN
    | ARRAY LPAREN select RPAREN
    | ARRAY LBRACKET (expr (COMMA expr)*)? RBRACKET
    | EXTRACT LPAREN (name | string) FROM expr RPAREN
    | POSITION LPAREN concat IN concat RPAREN
    | CURRENT_TIMESTAMP LPAREN precision=INTEGER RPAREN
    | clockFunction
    | intervalLiteral
    | functionCall withinGroup? (FILTER LPAREN where RPAREN)? (OVER (windowName=name | LPAREN window RPAREN))?
    | bareFunction (LPAREN RPAREN)?
    | SUBSTRING LPAREN expr (FROM expr)? (FOR expr)? (COMMA expr)* RPAREN
    | TRIM LPAREN (BOTH | LEADING | TRAILING)? (FROM expr | expr (FROM expr | COMMA expr)?) RPAREN
    | scalarType string
    | columnName
    | LPAREN (select | expr (COMMA expr)*) RPAREN
    ;

functionCall
    : functionName LPAREN
      (STAR | (ALL | DISTINCT)? expr (PLACING expr FROM expr (FOR expr)? | (COMMA expr)* (ORDER BY orderItem (COMMA orderItem)*)?))?
      RPAREN
    ;

withinGroup : WITHIN GROUP LPAREN ORDER BY orderItem (COMMA orderItem)* RPAREN ;

window
    : base=name? (PARTITION BY expr (COMMA expr)*)? (ORDER BY orderItem (COMMA orderItem)*)? frame?
    ;

/** RANGE, GROUPS, CURRENT, UNBOUNDED, TIES and NO OTHERS are matched as names. */
frame
    : units=name (BETWEEN frameBound AND frameBound | frameBound) (EXCLUDE (GROUP | excluded+=name excluded+=name?))?
    ;

frameBound : expr (PRECEDING | FOLLOWING) | current=name ROW ;

functionWord : CURRENT_TIME | EXTRACT | LOCALTIME | LOCALTIMESTAMP | POSITION | VACUUM ;

clockFunction : (CURRENT_TIME | LOCALTIME | LOCALTIMESTAMP) (LPAREN precision=INTEGER? RPAREN)? ;
intervalLiteral : INTERVAL string intervalFields ;
intervalFields : intervalUnit (TO intervalUnit)? ;
intervalUnit : YEAR | MONTH | DAY | HOUR | MINUTE | SECOND (LPAREN precision=INTEGER RPAREN)? ;

caseExpr : CASE expr? (WHEN expr THEN expr)+ (ELSE expr)? END ;
bareFunction
    : CURRENT_CATALOG | CURRENT_DATE | CURRENT_ROLE | CURRENT_SCHEMA | CURRENT_TIMESTAMP | CURRENT_USER
    | SESSION_USER
    ;
functionName : (name DOT)+ (name | CURRENT_SCHEMA) | IDENTIFIER | QUOTED_IDENTIFIER | nonReserved | CURRENT_SCHEMA | LEFT | RIGHT ;
columnName : name (DOT name)* ;
number : INTEGER | DECIMAL_NUMBER ;
string : STRING_LITERAL | ESCAPE_STRING ;

typeName : scalarType (LBRACKET INTEGER? RBRACKET | ARRAY)? ;

scalarType
    : INTERVAL intervalFields
    | DOUBLE PRECISION
    | CHARACTER VARYING (LPAREN INTEGER RPAREN)?
    | (TIMESTAMP | TIMESTAMPTZ | TIME) (LPAREN INTEGER RPAREN)? ((WITH | WITHOUT) TIME ZONE)?
    | (name DOT (name DOT)?)? name (LPAREN INTEGER (COMMA INTEGER)? RPAREN)?
    ;

nameList : LPAREN name (ASC | DESC)? (COMMA name (ASC | DESC)?)* RPAREN ;

/** A name where any keyword is clear from its place: behind AS. */
anyName : name | ALL | AND | ANY | ARRAY | AS | ASC | BOTH | CASE | CAST | COLLATE | CURRENT_CATALOG
    | CURRENT_DATE | CURRENT_ROLE | CURRENT_SCHEMA | CURRENT_TIMESTAMP | CURRENT_USER | DEFAULT | DESC
    | DISTINCT | ELSE | END | EXCEPT | FALSE | FOR | FROM | GROUP | HAVING | IN | INTERSECT | INTO
    | IS | JOIN | LATERAL | LEADING | LIKE | LIMIT | NOT | NULL | OFFSET | ON | OR | ORDER | PRIMARY
    | RETURNING | SELECT | SESSION_USER | SOME | TABLE | THEN | TO | TRAILING | TRUE
    | DEFERRABLE | FOREIGN | INITIALLY
    | UNION | UNIQUE | USING | WHEN | WHERE | WITH ;

name : IDENTIFIER | QUOTED_IDENTIFIER | nonReserved | columnWord ;

/** Names of anything but a function. */
columnWord : EXISTS | SUBSTRING | TIMESTAMP | TIMESTAMPTZ | TRIM ;

/** Keywords that are printed as names without quotes. */
plainWord
    : DAY | EXTENSION | HASH | HOUR | INDEXES | INTERVAL | INVERTED | INVISIBLE | KEYS | MINUTE | MONTH | SECOND
    | CHANGEFEED | ESCAPE | PLACING | SIMILAR | WITHIN
    | STORED | UNTIL | VISIBILITY | VISIBLE | YEAR
    | FAILURE | GLOBAL | GOAL | LOCALITY | REGION | REGIONAL | REGIONS | SECONDARY | SURVIVAL | SURVIVE
    ;

nonReserved
    : ABORT | ALTER | ANALYZE | BEGIN | BETWEEN | BY | CASCADE | CHARACTER | CHARACTERISTICS | CLUSTER | CLUSTERS | COLUMNS
    | COMMIT | COMMITTED | CONFLICT | DEALLOCATE | DELETE | DISCARD | DO | DOUBLE | DROP | EXECUTE | EXPERIMENTAL_FINGERPRINTS | EXPLAIN
    | EXTERNAL | FAMILY | FILTER | FIRST | GRANT | HIGH | IF | IMMEDIATE | INCLUDE | INDEX | INSERT | ISOLATION | KEY
    | LAST | LEVEL | LOCAL | LOGIN | LOW | MATERIALIZED | NAMES | NOLOGIN | NORMAL | NOTHING | NULLS | OF | ONLY | OPERATOR | ORDINALITY
    | OVER | PARTITION | PASSWORD | PRECISION | PREPARE | PRIORITY | PUBLIC | READ | RECURSIVE
    | RENAME | REPEATABLE | RESET | RESTRICT | REVOKE | ROLE | ROLES | ROLLBACK | ROW | ROWS | SERIALIZABLE | SERVICE
    | SESSION | SET | SETTING | SETTINGS | SHARE | SHARED | SHOW | START | STOP | STORING | SYMMETRIC | TABLES
    | TENANT | TENANTS | TIME | TRANSACTION | UNCOMMITTED | UNKNOWN | UPDATE | UPSERT | USER | USERS | VALUES
    | DATABASE | DATABASES | USE
    | queryWord | FETCH | NATURAL | WINDOW
    | RELEASE | SAVEPOINT
    | constraintWord
    | alterWord
    | BACKUP | BACKUPS | RESTORE
    | jobWord | statusWord | replicationWord | objectWord
    | VARYING | VIRTUAL | WITHOUT | WORK | WRITE | ZONE
    | functionWord
    | plainWord
    | grantWord
    | RANGES | SPLIT | UNSPLIT | CONFIGURE | RELOCATE | SCATTER
    ;

// ---- tokens ----

DAY : 'day' ; HOUR : 'hour' ; INTERVAL : 'interval' ; MINUTE : 'minute' ; MONTH : 'month' ; SECOND : 'second' ; YEAR : 'year' ;
EXTENSION : 'extension' ; HASH : 'hash' ; INDEXES : 'indexes' ; INVERTED : 'inverted' ; INVISIBLE : 'invisible' ; KEYS : 'keys' ;
STORED : 'stored' ; UNTIL : 'until' ; VISIBILITY : 'visibility' ; VISIBLE : 'visible' ;
ESCAPE : 'escape' ; PLACING : 'placing' ; SIMILAR : 'similar' ; WITHIN : 'within' ;
CURRENT_TIME : 'current_time' ; LOCALTIME : 'localtime' ; LOCALTIMESTAMP : 'localtimestamp' ;
FAILURE : 'failure' ; GLOBAL : 'global' ; GOAL : 'goal' ; LOCALITY : 'locality' ; REGION : 'region' ; REGIONAL : 'regional' ;
REGIONS : 'regions' ; SECONDARY : 'secondary' ; SURVIVAL : 'survival' ; SURVIVE : 'survive' ;

RELEASE : 'release' ; SAVEPOINT : 'savepoint' ;
CLOSE : 'close' ; CURSOR : 'cursor' ; DECLARE : 'declare' ; FETCH : 'fetch' ; MOVE : 'move' ;
EXCLUDE : 'exclude' ; FOLLOWING : 'following' ; NATURAL : 'natural' ; PRECEDING : 'preceding' ; WINDOW : 'window' ;
DATABASE : 'database' ; DATABASES : 'databases' ; USE : 'use' ;
CONSTRAINTS : 'constraints' ; DEFERRABLE : 'deferrable' ; FOREIGN : 'foreign' ; GENERATED : 'generated' ; IDENTITY : 'identity' ; INITIALLY : 'initially' ;
ADD : 'add' ; COLUMN : 'column' ; CONCURRENTLY : 'concurrently' ; TRUNCATE : 'truncate' ; TYPE : 'type' ; VALIDATE : 'validate' ;
OVERRIDING : 'overriding' ; MATCH_WORD : 'match' ; NO : 'no' ;
COMMENT : 'comment' ; ENUM : 'enum' ; ENUMS : 'enums' ; SCHEMAS : 'schemas' ; SEQUENCE : 'sequence' ; SEQUENCES : 'sequences' ; VIEW : 'view' ;
BACKUP : 'backup' ; BACKUPS : 'backups' ; RESTORE : 'restore' ;
GRANT : 'grant' ; LOGIN : 'login' ; NOLOGIN : 'nologin' ; PASSWORD : 'password' ; REVOKE : 'revoke' ;
CAPABILITIES : 'capabilities' ; CAPABILITY : 'capability' ;
GRANTS : 'grants' ; PRIVILEGES : 'privileges' ; OWNED : 'owned' ; OWNER : 'owner' ; REASSIGN : 'reassign' ; SCHEMA : 'schema' ;
ROLE : 'role' ; ROLES : 'roles' ; USER : 'user' ; USERS : 'users' ;
RANGES : 'ranges' ; SPLIT : 'split' ; UNSPLIT : 'unsplit' ; CONFIGURE : 'configure' ; RELOCATE : 'relocate' ; SCATTER : 'scatter' ;
REPLICATION : 'replication' ; COMPLETE : 'complete' ;
CHANGEFEED : 'changefeed' ;
JOB : 'job' ; JOBS : 'jobs' ; PAUSE : 'pause' ; RESUME : 'resume' ; CANCEL : 'cancel' ;
QUERY : 'query' ; QUERIES : 'queries' ; SESSIONS : 'sessions' ; STATEMENTS : 'statements' ;
SCHEDULE : 'schedule' ; SCHEDULES : 'schedules' ; RECURRING : 'recurring' ;
ABORT : 'abort' ; ALL : 'all' ; ALTER : 'alter' ; ANALYZE : 'analyze' ; AND : 'and' ;
ANY : 'any' ; ARRAY : 'array' ; AS : 'as' ; ASC : 'asc' ;
BEGIN : 'begin' ; BETWEEN : 'between' ; BOTH : 'both' ; BY : 'by' ; CASCADE : 'cascade' ; CASE : 'case' ;
CAST : 'cast' ; CHARACTER : 'character' ; CHARACTERISTICS : 'characteristics' ; CHECK : 'check' ; CLUSTER : 'cluster' ;
CLUSTERS : 'clusters' ; COLLATE : 'collate' ; COLUMNS : 'columns' ; COMMIT : 'commit' ; COMMITTED : 'committed' ;
CONFLICT : 'conflict' ; CONSTRAINT : 'constraint' ; CREATE : 'create' ; CROSS : 'cross' ;
CURRENT_CATALOG : 'current_catalog' ; CURRENT_DATE : 'current_date' ; CURRENT_ROLE : 'current_role' ;
CURRENT_SCHEMA : 'current_schema' ; CURRENT_TIMESTAMP : 'current_timestamp' ; CURRENT_USER : 'current_user' ;
DEALLOCATE : 'deallocate' ; DISCARD : 'discard' ; DEFAULT : 'default' ; DELETE : 'delete' ; DESC : 'desc' ;
DISTINCT : 'distinct' ; DO : 'do' ; DOUBLE : 'double' ; DROP : 'drop' ; ELSE : 'else' ;
END : 'end' ; EXCEPT : 'except' ; EXECUTE : 'execute' ; EXISTS : 'exists' ; EXPLAIN : 'explain' ;
EXTRACT : 'extract' ; POSITION : 'position' ; VACUUM : 'vacuum' ;
EXPERIMENTAL_FINGERPRINTS : 'experimental_fingerprints' ;
EXTERNAL : 'external' ; FALSE : 'false' ; FAMILY : 'family' ; FILTER : 'filter' ; FIRST : 'first' ; FOR : 'for' ;
FROM : 'from' ; FULL : 'full' ; GROUP : 'group' ; HAVING : 'having' ; HIGH : 'high' ; IF : 'if' ;
ILIKE : 'ilike' ; IMMEDIATE : 'immediate' ; INCLUDE : 'include' ; IN : 'in' ; INDEX : 'index' ; INNER : 'inner' ;
INSERT : 'insert' ; INTERSECT : 'intersect' ; INTO : 'into' ; IS : 'is' ; ISNULL : 'isnull' ; ISOLATION : 'isolation' ;
JOIN : 'join' ; KEY : 'key' ; LAST : 'last' ; LATERAL : 'lateral' ; LEADING : 'leading' ; LEFT : 'left' ; LEVEL : 'level' ; LIKE : 'like' ;
LIMIT : 'limit' ; LOCAL : 'local' ; LOW : 'low' ; MATERIALIZED : 'materialized' ; NAMES : 'names' ; NORMAL : 'normal' ; NOT : 'not' ; NOTHING : 'nothing' ;
NOTNULL : 'notnull' ; NULL : 'null' ; NULLS : 'nulls' ; OF : 'of' ; OFFSET : 'offset' ; ON : 'on' ;
ONLY : 'only' ; OPERATOR : 'operator' ; OR : 'or' ; ORDER : 'order' ;
ORDINALITY : 'ordinality' ; OUTER : 'outer' ; OVER : 'over' ; PARTITION : 'partition' ; PRECISION : 'precision' ;
PREPARE : 'prepare' ; PRIMARY : 'primary' ; PRIORITY : 'priority' ; PUBLIC : 'public' ;
READ : 'read' ; RECURSIVE : 'recursive' ; REFERENCES : 'references' ; RENAME : 'rename' ; REPEATABLE : 'repeatable' ;
RESET : 'reset' ; RESTRICT : 'restrict' ; RETURNING : 'returning' ; RIGHT : 'right' ;
ROLLBACK : 'rollback' ; ROW : 'row' ; ROWS : 'rows' ; SELECT : 'select' ;
SERIALIZABLE : 'serializable' ; SERVICE : 'service' ; SESSION : 'session' ;
SESSION_USER : 'session_user' ; SET : 'set' ; SETTING : 'setting' ; SETTINGS : 'settings' ;
SHARE : 'share' ; SHARED : 'shared' ; SHOW : 'show' ; SOME : 'some' ; START : 'start' ; STOP : 'stop' ; STORING : 'storing' ;
SUBSTRING : 'substring' ; SYMMETRIC : 'symmetric' ; TABLE : 'table' ; TABLES : 'tables' ;
TENANT : 'tenant' ; TENANTS : 'tenants' ; THEN : 'then' ; TIME : 'time' ;
TIMESTAMP : 'timestamp' ; TIMESTAMPTZ : 'timestamptz' ; TO : 'to' ; TRAILING : 'trailing' ; TRANSACTION : 'transaction' ; TRIM : 'trim' ;
TRUE : 'true' ; UNCOMMITTED : 'uncommitted' ; UNION : 'union' ; UNIQUE : 'unique' ; UNKNOWN : 'unknown' ;
UPDATE : 'update' ; UPSERT : 'upsert' ; USING : 'using' ; VALUES : 'values' ;
VARYING : 'varying' ; VIRTUAL : 'virtual' ; WHEN : 'when' ; WHERE : 'where' ; WITH : 'with' ;
WITHOUT : 'without' ; WORK : 'work' ; WRITE : 'write' ; ZONE : 'zone' ;

LPAREN : '(' ; RPAREN : ')' ; LBRACKET : '[' ; RBRACKET : ']' ; COMMA : ',' ; SEMICOLON : ';' ;
DOT : '.' ; AT_SIGN : '@' ; DOUBLE_COLON : '::' ; EQ : '=' ; NE : '<>' | '!=' ; LE : '<=' ; GE : '>=' ; LT : '<' ;
GT : '>' ; PLUS : '+' ; MINUS : '-' ; STAR : '*' ; DOUBLE_SLASH : '//' ; SLASH : '/' ;
PERCENT : '%' ; CONCAT : '||' ; AMPERSAND : '&' ; PIPE : '|' ;
CARET : '^' ; JSON_OPERATOR : '->' | '->>' | '#>' | '#>>' | '#-' | '@>' | '<@' | '?' | '?|' | '?&' ;
MATCH : '~' ; NOT_MATCH : '!~' ; MATCH_ANY_CASE : '~*' ; NOT_MATCH_ANY_CASE : '!~*' ;
LIKE_OPERATOR : '~~' | '~~*' | '!~~' | '!~~*' ;
SHIFT_LEFT : '<<' ; SHIFT_RIGHT : '>>' ; HASH_SIGN : '#' ; OVERLAP : '&&' ; CONTAINED_OR_EQUAL : '<<=' ; CONTAINS_OR_EQUAL : '>>=' ;
TRIPLE_COLON : ':::' ; COLON : ':' ; LBRACE : '{' ; RBRACE : '}' ;

PLACEHOLDER : '$' [0-9]+ ;
INTEGER : [0-9]+ ;
DECIMAL_NUMBER : ([0-9]+ '.' [0-9]* | '.' [0-9]+) EXPONENT? | [0-9]+ EXPONENT ;
NUMBER_WITH_JUNK : (INTEGER | DECIMAL_NUMBER) [a-z_] ;
fragment EXPONENT : 'e' [+\-]? [0-9]+ ;

HEX_LITERAL : 'x\'' ~'\''* '\'' ;
BYTES_LITERAL : 'b\'' (~['\\] | '\\' . | '\'\'')* '\'' ;
ESCAPE_STRING : 'e\'' (~['\\] | '\\' . | '\'\'')* '\'' ;
STRING_LITERAL : '\'' (~'\'' | '\'\'')* '\'' ;
DOLLAR_QUOTE
    : '$' ([a-z_\u0080-\uFFFF] [a-z_0-9\u0080-\uFFFF]*)? '$'
      { setType(DollarQuotes.readToClose(this) ? STRING_LITERAL : UNTERMINATED_STRING); }
    ;
UNTERMINATED_STRING : [ebx]? '\'' (~'\'' | '\'\'')* ;
IDENTIFIER : [a-z_\u0080-\uFFFF] [a-z_0-9$\u0080-\uFFFF]* ;
QUOTED_IDENTIFIER : '"' (~'"' | '""')+ '"' ;
UNTERMINATED_IDENTIFIER : '"' (~'"' | '""')* ;

LINE_COMMENT : '--' ~[\r\n]* -> skip ;
// Only one that is not closed becomes a token.
UNTERMINATED_COMMENT : '/*' { if (BlockComments.readToClose(this)) { skip(); } } ;
SPACE : [ \t\r\n\f]+ -> skip ;
UNRECOGNIZED : . ;
