/** 在模拟中，客户端 0 和 1 属于用户。编号后面有一个空格。 */
export function clientName(client: number, isRecorded: boolean): string {
  return (isRecorded ? undefined : ['你', '你的客户端'][client]) ?? `客户端 ${client} `;
}
