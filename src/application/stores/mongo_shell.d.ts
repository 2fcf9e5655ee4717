// What mongosh and the older mongo give to mongo.js.
declare const db: any, BinData: any, ObjectId: any, NumberLong: any, NumberDecimal: any;
declare function cat(file: string): string;
declare function print(line: string): void;
declare function sleep(ms: number): void;
